package io.quorumlock.jdbc.fence;

import java.net.SocketTimeoutException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTimeoutException;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import io.quorumlock.log.Loggers;
import org.jspecify.annotations.Nullable;

/**
 * Cancels a statement that takes too long, as most drivers do for a query timeout.
 * MariaDB's driver instead turns that timeout into {@code SET STATEMENT}, after which a
 * proxy may tie the application's connection to one server. Unlike a query timeout, this
 * one also ends the wait if the cancel request is lost, by giving the connection up.
 */
final class ClientTimeout {

	/** Its thread ends a second after the last statement. */
	private static final ScheduledThreadPoolExecutor TIMER = timer();

	/** The statements that have no alarm yet. */
	private static final Set<ClientTimeout> NEW = ConcurrentHashMap.newKeySet();

	private static final AtomicBoolean isScheduled = new AtomicBoolean();

	/**
	 * Only the statements that still run after this delay get an alarm. Waking the timer
	 * for each statement would slow all transactions down.
	 */
	private static final long DELAY_MILLIS = 50;

	/**
	 * How long after its limit a statement costs its connection. A server that accepts no
	 * more connections also refuses the cancel request.
	 */
	private static final int CANCEL_SECONDS = 5;

	private final int seconds;

	/**
	 * Guards the state. A cancel request holds it, so that it hits no later statement.
	 */
	private final Lock lock = new ReentrantLock();

	private @Nullable PreparedStatement running;

	private @Nullable Future<?> alarm;

	private boolean isCancelled;

	private ClientTimeout(PreparedStatement statement, int seconds) {
		this.seconds = seconds;
		this.running = statement;
	}

	/**
	 * Runs a statement.
	 * @param seconds how long the statement may take, or 0 for no limit
	 * @return whether a cancel request was sent, although the statement has succeeded
	 * @throws SQLTimeoutException if the statement was cancelled
	 */
	static boolean execute(PreparedStatement statement, int seconds) throws SQLException {
		return execute(statement, seconds, true);
	}

	/**
	 * Runs a statement.
	 * @param mayGiveUp whether the driver has a network timeout. HikariCP closes a
	 * connection whose driver says that it has none
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	static boolean execute(PreparedStatement statement, int seconds, boolean mayGiveUp) throws SQLException {
		// The pool may have given the statement a timeout
		statement.setQueryTimeout(0);
		if (seconds == 0) {
			statement.execute();
			return false;
		}
		ClientTimeout timeout = new ClientTimeout(statement, seconds);
		Connection connection = statement.getConnection();
		int usualMillis = mayGiveUp ? limitReads(connection, TimeUnit.SECONDS.toMillis(seconds + (long) CANCEL_SECONDS))
				: -1;
		try {
			NEW.add(timeout);
			if (!isScheduled.getAndSet(true)) {
				TIMER.schedule(ClientTimeout::setAlarms, DELAY_MILLIS, TimeUnit.MILLISECONDS);
			}
			statement.execute();
			return timeout.end();
		}
		catch (SQLException ex) {
			boolean isOverdue = timeout.end() || (usualMillis >= 0 && hasGivenUp(ex));
			throw (isOverdue && !FenceBlockerFinder.isTimeout(ex))
					? new SQLTimeoutException(ex.getMessage(), ex.getSQLState(), ex.getErrorCode(), ex) : ex;
		}
		finally {
			NEW.remove(timeout);
			timeout.end();
			restore(connection, usualMillis);
		}
	}

	/** Returns whether the socket timeout of a connection leaves the time to cancel. */
	static boolean canWait(Connection connection, int seconds) throws SQLException {
		try {
			int usual = connection.getNetworkTimeout();
			return usual == 0 || usual >= TimeUnit.SECONDS.toMillis(seconds + (long) CANCEL_SECONDS);
		}
		catch (SQLFeatureNotSupportedException | UnsupportedOperationException | AbstractMethodError ex) {
			return false;
		}
	}

	/** Returns whether a statement has cost its connection, because no answer came. */
	static boolean hasGivenUp(SQLException failure) {
		for (Throwable cause = failure.getCause(); cause != null; cause = cause.getCause()) {
			if (cause instanceof SocketTimeoutException) {
				return true;
			}
		}
		return false;
	}

	/** Returns the timeout to restore, or -1 if the connection keeps its own. */
	private static int limitReads(Connection connection, long millis) throws SQLException {
		int usual = -1;
		try {
			usual = connection.getNetworkTimeout();
			if ((usual != 0 && usual <= millis) || millis > Integer.MAX_VALUE) {
				return -1;
			}
			connection.setNetworkTimeout(Runnable::run, (int) millis);
			return usual;
		}
		catch (SQLFeatureNotSupportedException | UnsupportedOperationException | AbstractMethodError ex) {
			return -1;
		}
		catch (SQLException | RuntimeException ex) {
			restoreAfter(ex, connection, usual);
			throw ex;
		}
	}

	private static void restore(Connection connection, int millis) throws SQLException {
		try {
			if (millis >= 0 && !connection.isClosed()) {
				connection.setNetworkTimeout(Runnable::run, millis);
			}
		}
		catch (SQLException | RuntimeException | Error ex) {
			restoreAfter(ex, connection, millis);
			throw ex;
		}
	}

	/**
	 * Not every pool resets the timeout, which would end the application's statements.
	 */
	private static void restoreAfter(Throwable failure, Connection connection, int millis) {
		try {
			if (millis >= 0) {
				connection.setNetworkTimeout(Runnable::run, millis);
			}
		}
		catch (SQLException | RuntimeException also) {
			failure.addSuppressed(also);
		}
	}

	private static void setAlarms() {
		isScheduled.set(false);
		for (ClientTimeout timeout : NEW) {
			NEW.remove(timeout);
			timeout.setAlarm();
		}
	}

	private void setAlarm() {
		this.lock.lock();
		try {
			if (this.running != null) {
				// A cancel request opens a connection, so it must not hold up the timer
				this.alarm = TIMER.schedule(() -> thread(this::cancel).start(), this.seconds, TimeUnit.SECONDS);
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	private void cancel() {
		this.lock.lock();
		try {
			if (this.running != null) {
				this.isCancelled = true;
				this.running.cancel();
			}
		}
		catch (SQLException | RuntimeException ex) {
			Loggers.get(Fence.class).debug("Could not cancel a statement, so its connection will be given up", ex);
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Waits for a cancel request that is under way, and returns whether there was one.
	 */
	private boolean end() {
		this.lock.lock();
		try {
			this.running = null;
			if (this.alarm != null) {
				this.alarm.cancel(false);
			}
			return this.isCancelled;
		}
		finally {
			this.lock.unlock();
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
