package io.quorumlock.node.connection;

import java.io.Serial;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logs the failures of a connection that no caller gets to see.
 * <p>
 * An entry shows the types and stack traces of an exception and its causes. It never
 * shows their messages, which may contain a URL or a password. A recurring failure is
 * logged the first time, the tenth time, the hundredth time, and so on. This class is
 * thread-safe.
 */
public final class FailureLog {

	/**
	 * How many kinds of failure are counted separately. All further kinds share one
	 * counter.
	 */
	private static final int MAX_KINDS = 100;

	/** How many causes are shown. A limit is needed, because causes may form a cycle. */
	private static final int MAX_CAUSES = 10;

	private final String node;

	private final Logger logger;

	private final Map<String, Long> counts = new HashMap<>();

	private volatile Predicate<Throwable> isOutage = (failure) -> false;

	/**
	 * Creates the log of one node.
	 * @param node the name of the node, without credentials
	 */
	public FailureLog(String node, Logger logger) {
		this.node = node;
		this.logger = logger;
	}

	/**
	 * Names the failures that only show an outage, which the status of the node reports.
	 * {@link #failed} logs them at the level DEBUG, whichever activity has met them.
	 */
	public void leaveToStatus(Predicate<Throwable> isOutage) {
		this.isOutage = isOutage;
	}

	/**
	 * Logs an exception that points to a bug, in this library or in a driver.
	 * @param activity what has failed, such as "running lock operations"
	 */
	public void unexpected(String activity, Throwable failure) {
		log(Level.ERROR, "Unexpected error while {} (store '{}', occurrence {}). Please report this as a bug", activity,
				failure);
	}

	/**
	 * Logs a failure after which the node goes on.
	 * @param level a warning only if somebody has to remove the cause
	 * @param activity what has failed, such as "removing unused rows"
	 */
	public void failed(Level level, String activity, Throwable failure) {
		Level shown = this.isOutage.test(failure) ? Level.DEBUG : level;
		String advice = (shown != Level.WARN) ? "The library recovers by itself"
				: "Find the cause in the stack trace and in the log of the store, and remove it. No restart is needed";
		log(shown, "Failure while {} (store '{}', occurrence {}). " + advice
				+ ". Only the occurrences 1, 10, 100 and so on are logged", activity, failure);
	}

	/**
	 * Runs the callback of a future, and logs any exception, which the future would
	 * otherwise swallow.
	 */
	public void run(String activity, Runnable callback) {
		try {
			callback.run();
		}
		catch (RejectedExecutionException ex) {
			// A slow store can answer just when the shutdown has given up on it
			log(Level.DEBUG, "The lock engine was closed while {} (store '{}', occurrence {})", activity, ex);
		}
		catch (RuntimeException ex) {
			unexpected(activity, ex);
		}
	}

	private void log(Level level, String format, String activity, Throwable failure) {
		Throwable shown = new Redacted(failure, MAX_CAUSES);
		long count = count(level + activity + kind(shown));
		if (isPowerOfTen(count)) {
			this.logger.atLevel(level)
				.addKeyValue("node", this.node)
				.setCause(shown)
				.log(format, activity, this.node, count);
		}
	}

	private synchronized long count(String kind) {
		boolean hasRoom = this.counts.size() < MAX_KINDS || this.counts.containsKey(kind);
		return this.counts.merge(hasRoom ? kind : "", 1L, Long::sum);
	}

	private static String kind(@Nullable Throwable shown) {
		return (shown != null) ? " " + shown.getMessage() + kind(shown.getCause()) : "";
	}

	private static boolean isPowerOfTen(long count) {
		return count == 1 || (count % 10 == 0 && isPowerOfTen(count / 10));
	}

	/** A copy of an exception that has its type in place of its message. */
	private static final class Redacted extends Exception {

		@Serial
		private static final long serialVersionUID = 1L;

		Redacted(Throwable original, int causes) {
			super(describe(original),
					(original.getCause() != null && causes > 0) ? new Redacted(original.getCause(), causes - 1) : null);
			setStackTrace(original.getStackTrace());
		}

		private static String describe(Throwable original) {
			String type = original.getClass().getName();
			return (original instanceof SQLException sql && sql.getSQLState() != null)
					? type + " (SQL state " + sql.getSQLState() + ", error code " + sql.getErrorCode() + ")" : type;
		}

	}

}
