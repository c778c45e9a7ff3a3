package io.quorumlock.log;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.slf4j.Logger;
import org.slf4j.spi.LoggingEventBuilder;
import org.slf4j.spi.NOPLoggingEventBuilder;

/**
 * Logs a warning only once, or once for each <em>subject</em>, such as a lock name or a
 * method.
 * <p>
 * Subjects may contain data of the application, so their number is limited. Past the
 * limit, a warning is left out, because it could not be remembered and would repeat for
 * ever. This class is thread-safe.
 */
public final class WarnOnce {

	/** The number of subjects that are remembered by default. */
	public static final int DEFAULT_LIMIT = 1000;

	private static final Object NO_SUBJECT = new Object();

	private final Set<Object> subjects = ConcurrentHashMap.newKeySet();

	private final Logger logger;

	private final int limit;

	/** Creates an instance that warns of up to {@value #DEFAULT_LIMIT} subjects. */
	public WarnOnce(Logger logger) {
		this(logger, DEFAULT_LIMIT);
	}

	/** Creates an instance that warns of up to the given number of subjects. */
	public WarnOnce(Logger logger, int limit) {
		this.logger = logger;
		this.limit = limit;
	}

	/** Begins a warning without a subject, which is logged only the first time. */
	public LoggingEventBuilder atWarn() {
		return about(NO_SUBJECT);
	}

	/** Begins a warning, which is logged only the first time for its subject. */
	public LoggingEventBuilder about(Object subject) {
		return claim(subject) ? this.logger.atWarn() : NOPLoggingEventBuilder.singleton();
	}

	/**
	 * Counts a subject as warned of, for a caller that writes the line itself, for
	 * example later or at another level.
	 * @return whether the caller has to log the warning
	 */
	public boolean claim(Object subject) {
		return !hasWarned(subject) && !isFull() && this.subjects.add(subject);
	}

	/** Does what {@link #claim(Object)} does, for a warning without a subject. */
	public boolean claim() {
		return claim(NO_SUBJECT);
	}

	/** Returns whether there has been any warning since the last reset. */
	public boolean hasWarned() {
		return !this.subjects.isEmpty();
	}

	/** Returns whether a subject has had its warning since the last reset. */
	public boolean hasWarned(Object subject) {
		return this.subjects.contains(subject);
	}

	/** Returns whether the limit is reached, so that new subjects get no warning. */
	public boolean isFull() {
		return this.subjects.size() >= this.limit;
	}

	/** Forgets all warnings, usually because their cause is gone and may come back. */
	public void reset() {
		this.subjects.clear();
	}

}
