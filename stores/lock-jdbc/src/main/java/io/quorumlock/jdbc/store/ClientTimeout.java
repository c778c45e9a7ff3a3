package io.quorumlock.jdbc.store;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Cancels a statement that takes too long, as most drivers do for a query timeout.
 * MariaDB's driver instead turns that timeout into {@code SET STATEMENT}, after which a
 * proxy may tie the application's connection to one server.
 */
final class ClientTimeout {

	/** Its thread ends a second after the last statement. */
	private static final ScheduledThreadPoolExecutor TIMER = timer();

	/** Held during a cancel request, which must not hit a later statement. */
	private final Lock cancelling = new ReentrantLock();

	private @Nullable PreparedStatement running;

	private boolean isCancelled;

	private ClientTimeout(PreparedStatement statement) {
		this.running = statement;
	}

	/**
	 * Runs a statement.
	 * @param seconds how long the statement may take, or 0 for no limit
	 * @throws SQLTimeoutException if the statement was cancelled
	 */
	static void execute(PreparedStatement statement, int seconds) throws SQLException {
		// The pool may have given the statement a timeout
		statement.setQueryTimeout(0);
		if (seconds == 0) {
			statement.execute();
			return;
		}
		ClientTimeout timeout = new ClientTimeout(statement);
		// A cancel request opens a connection, so it must not hold up the timer
		Future<?> alarm = TIMER.schedule(() -> thread(timeout::cancel).start(), seconds, TimeUnit.SECONDS);
		try {
			statement.execute();
		}
		catch (SQLException ex) {
			throw (timeout.end() && !FenceBlockers.isTimeout(ex))
					? new SQLTimeoutException(ex.getMessage(), ex.getSQLState(), ex.getErrorCode(), ex) : ex;
		}
		finally {
			alarm.cancel(false);
			timeout.end();
		}
	}

	private void cancel() {
		this.cancelling.lock();
		try {
			if (this.running != null) {
				this.running.cancel();
				this.isCancelled = true;
			}
		}
		catch (SQLException | RuntimeException ex) {
			LoggerFactory.getLogger(Fence.class)
				.debug("Could not cancel a statement, so the server's own limit ends its wait", ex);
		}
		finally {
			this.cancelling.unlock();
		}
	}

	/**
	 * Waits for a cancel request that is under way, and returns whether there was one.
	 */
	private boolean end() {
		this.cancelling.lock();
		try {
			this.running = null;
			return this.isCancelled;
		}
		finally {
			this.cancelling.unlock();
		}
	}

	private static ScheduledThreadPoolExecutor timer() {
		ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(1, ClientTimeout::thread);
		timer.setRemoveOnCancelPolicy(true);
		timer.setKeepAliveTime(1, TimeUnit.SECONDS);
		timer.allowCoreThreadTimeOut(true);
		return timer;
	}

	private static Thread thread(Runnable task) {
		Thread thread = new Thread(null, task, "lock-fence-timeout", 0, false);
		thread.setDaemon(true);
		return thread;
	}

}
