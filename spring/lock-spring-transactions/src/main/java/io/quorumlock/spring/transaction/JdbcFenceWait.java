package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceBlockerFinder;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.CannotAcquireLockException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.TransactionTimedOutException;

/**
 * The {@link FenceWait} of a JDBC transaction. The limit applies only to the fence's own
 * statements, costs no round trip, and leaves the settings of the session as they were.
 * This class also tells the user what the transaction has waited for.
 */
final class JdbcFenceWait {

	private static final Logger logger = LoggerFactory.getLogger(TransactionFence.class);

	private final FenceWait time;

	private final ConnectionHolder holder;

	private final Connection connection;

	/** The blocking sessions that {@link #warn} has found. */
	private volatile List<String> seen = List.of();

	JdbcFenceWait(FenceWait time, ConnectionHolder holder, Connection connection) {
		this.time = time;
		this.holder = holder;
		this.connection = connection;
	}

	int secondsLeft() {
		int seconds = this.time.secondsLeft();
		return this.holder.hasTimeout() ? Math.min(seconds, this.holder.getTimeToLiveInSeconds()) : seconds;
	}

	/** Warns of a long wait. This method uses another thread and another connection. */
	void warn(Lease lease, DataSource dataSource) {
		List<String> sessions = new ArrayList<>();
		try {
			FencedDatabases.withConnection(dataSource,
					(other) -> sessions.addAll(FenceBlockerFinder.during(this.connection, other)));
		}
		catch (SQLException | RuntimeException ex) {
			logger.debug("The database does not tell what a transaction waits for", ex);
		}
		this.seen = sessions;
		logger.warn(
				"A transaction under lock '{}' is blocked by an open transaction of a former holder{}. It goes on when "
						+ "that transaction ends, or fails after 'lock.fence-wait-time'. If the former holder is "
						+ "frozen, terminate its database session. A backup or a maintenance command that locks the "
						+ "fence table blocks in the same way",
				lease.lock(), sessions.isEmpty() ? ", or by a slow database" : ": " + String.join("; ", sessions));
	}

	/** Returns the exception for a wait that has timed out. */
	RuntimeException giveUp(Fence fence, Lease lease, SQLException timeout) {
		String message = explain(fence, lease);
		return hasTransactionTimedOut() ? new TransactionTimedOutException(message, timeout)
				: new CannotAcquireLockException(message, timeout);
	}

	/** Uses the transaction's own connection, because the pool may have no other. */
	private String explain(Fence fence, Lease lease) {
		List<String> sessions = this.seen;
		String setting = null;
		try {
			setting = FenceBlockerFinder.setting(this.connection);
			List<String> possible = FenceBlockerFinder.after(fence, this.connection, this.time.elapsed());
			List<String> certain = possible.stream().filter(sessions::contains).toList();
			sessions = certain.isEmpty() ? possible : certain;
		}
		catch (SQLException | RuntimeException ex) {
			// PostgreSQL has aborted the transaction unless this is its first lock
			logger.debug("The database does not tell what a transaction has waited for", ex);
		}
		return this.time.timedOut(lease, sessions, setting);
	}

	private boolean hasTransactionTimedOut() {
		try {
			return this.holder.hasTimeout() && this.holder.getTimeToLiveInMillis() <= 0;
		}
		catch (TransactionTimedOutException ex) {
			return true;
		}
	}

}
