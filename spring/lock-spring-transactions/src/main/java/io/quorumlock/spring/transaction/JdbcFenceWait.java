package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.jdbc.fence.FenceBlockerFinder;
import io.quorumlock.jdbc.fence.FenceCheck;
import io.quorumlock.log.Loggers;
import io.quorumlock.time.LogThrottle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.TransactionTimedOutException;

/**
 * The {@link FenceWait} of a JDBC transaction. The limit applies only to the fence's own
 * statements, costs no round trip, and leaves the settings of the session as they were.
 * This class also tells the user what the transaction has waited for.
 */
final class JdbcFenceWait {

	private static final Logger logger = Loggers.get(TransactionFence.class);

	private final FenceWait time;

	private final ConnectionHolder holder;

	private final Connection connection;

	/** The blocking sessions that {@link #warn} has found. */
	private volatile List<String> blocking = List.of();

	private volatile @Nullable FenceBlockerFinder finder;

	private volatile @Nullable String entering;

	JdbcFenceWait(FenceWait time, ConnectionHolder holder, Connection connection) {
		this.time = time;
		this.holder = holder;
		this.connection = connection;
	}

	int secondsLeft() {
		int seconds = this.time.secondsLeft();
		return this.holder.hasTimeout() ? Math.min(seconds, this.holder.getTimeToLiveInSeconds()) : seconds;
	}

	boolean hasTimeLeft() {
		return this.time.hasTimeLeft();
	}

	/** Prepares the search for blocking sessions, before the transaction may wait. */
	void begin(FenceCheck check) throws SQLException {
		this.finder = check.blockerFinder();
	}

	/** Notes the stored name that the transaction enters, or that it has stopped. */
	void enters(@Nullable String name) {
		this.entering = name;
	}

	/** Warns of a long wait. This method uses another thread and another connection. */
	void warn(Lease lease, DataSource dataSource, LogThrottle log) {
		FenceBlockerFinder known = this.finder;
		List<String> possible = (known != null) ? search(known, dataSource) : List.of();
		List<String> certain = this.blocking;
		String sessions = possible.isEmpty() ? ", or by a slow database"
				: ", probably " + String.join("; or ", possible);
		log.atWarn()
			.log("A transaction under lock '{}' is blocked by an open transaction of a former holder{}. It goes on "
					+ "when that transaction ends, or fails after 'lock.fence-wait-time'. If the former holder is "
					+ "frozen, terminate its database session. A backup or a maintenance command that locks the "
					+ "fence table blocks in the same way{}", lease.lock(),
					certain.isEmpty() ? sessions : ": " + String.join("; ", certain),
					(known != null && certain.isEmpty() && possible.size() != 1) ? searchAdvice(known) : "");
	}

	/** Notes the sessions that are known to block, or else returns those that may. */
	private List<String> search(FenceBlockerFinder known, DataSource dataSource) {
		List<String> possible = new ArrayList<>();
		try {
			FencedDatabases.withConnection(dataSource, (other) -> {
				String name = this.entering;
				if (name == null) {
					// The pool took so long that the session may serve another call
					return;
				}
				this.blocking = known.blocking(other, name);
				if (this.blocking.isEmpty()) {
					possible.addAll(known.possible(other, this.time.elapsed()));
				}
			});
		}
		catch (SQLException | RuntimeException ex) {
			logger.debug("The database does not tell what a transaction waits for", ex);
		}
		return possible;
	}

	/** Returns the exception for a wait that has timed out. */
	RuntimeException giveUp(Lease lease, SQLException timeout) {
		String message = explain(lease);
		return hasTransactionTimedOut() ? new TransactionTimedOutAtFenceException(message, timeout)
				: new FenceTimeoutException(message, timeout);
	}

	/** Uses the transaction's own connection, because the pool may have no other. */
	private String explain(Lease lease) {
		FenceBlockerFinder known = this.finder;
		if (known == null) {
			return this.time.timedOut(lease, List.of(), null)
					+ ". With the isolation level SERIALIZABLE, some databases "
					+ "also let a transaction wait for the transactions under other locks";
		}
		List<String> sessions = this.blocking;
		try {
			List<String> possible = known.possible(this.connection, this.time.elapsed());
			List<String> certain = possible.stream().filter(sessions::contains).toList();
			if (sessions.isEmpty() || !certain.isEmpty()) {
				sessions = certain.isEmpty() ? possible : certain;
			}
		}
		catch (SQLException | RuntimeException ex) {
			// PostgreSQL has aborted the transaction unless this is its first lock
			logger.debug("The database does not tell what a transaction has waited for", ex);
		}
		return this.time.timedOut(lease, sessions, known.setting())
				+ ((sessions.size() != 1) ? searchAdvice(known) : "");
	}

	private static String searchAdvice(FenceBlockerFinder finder) {
		String advice = finder.searchAdvice();
		return (advice != null) ? ". " + advice : "";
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
