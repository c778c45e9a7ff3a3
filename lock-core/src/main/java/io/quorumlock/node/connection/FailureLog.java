package io.quorumlock.node.connection;

import java.io.Serial;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Logs failures that no caller gets to see. An entry shows the types and stack traces of
 * an exception and its causes, but never their messages, which may repeat a URL or a
 * password. A failure that recurs is logged the first, the tenth, the hundredth time, and
 * so on. May be used by any thread.
 */
public final class FailureLog {

	/** Further kinds of failure are counted together. */
	private static final int MAX_KINDS = 100;

	/** Causes may form a circle. */
	private static final int MAX_CAUSES = 10;

	private final String node;

	private final Logger logger;

	private final Map<String, Long> counts = new HashMap<>();

	/**
	 * Creates the log of one node.
	 * @param node the name of the node, without credentials
	 */
	public FailureLog(String node, Logger logger) {
		this.node = node;
		this.logger = logger;
	}

	/**
	 * Logs an exception that points to a bug, in this library or in a driver.
	 * @param activity what has failed, such as "running lock operations"
	 */
	public void unexpected(String activity, Throwable failure) {
		log(Level.ERROR, "Unexpected error while {} on node {} (occurrence {})", activity, failure);
	}

	/**
	 * Logs a failure after which the node carries on.
	 * @param activity what has failed, such as "removing unused rows"
	 */
	public void failed(Level level, String activity, Throwable failure) {
		log(level, "Failure while {} on node {} (occurrence {})", activity, failure);
	}

	/** Runs a callback, and logs an exception that its future would swallow. */
	public void run(String activity, Runnable callback) {
		try {
			callback.run();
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
