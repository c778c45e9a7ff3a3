package io.quorumlock.log;

import java.io.Serial;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.Marker;
import org.slf4j.event.DefaultLoggingEvent;
import org.slf4j.event.Level;
import org.slf4j.event.LoggingEvent;
import org.slf4j.helpers.AbstractLogger;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.spi.DefaultLoggingEventBuilder;
import org.slf4j.spi.LocationAwareLogger;
import org.slf4j.spi.LoggingEventAware;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * A logger that passes each line on to the real logger, either at once or through a
 * {@link LogQueue}. The library uses no markers, so they are left out.
 */
final class QueuingLogger extends LegacyAbstractLogger implements LoggingEventAware {

	@Serial
	private static final long serialVersionUID = 1L;

	private final transient Logger target;

	private final transient LogQueue queue;

	private final transient BooleanSupplier isQueuing;

	/**
	 * Creates a logger.
	 * @param isQueuing tells whether the lines of the current thread go to the queue
	 */
	QueuingLogger(Logger target, LogQueue queue, BooleanSupplier isQueuing) {
		this.name = target.getName();
		this.target = target;
		this.queue = queue;
		this.isQueuing = isQueuing;
	}

	@Override
	public LoggingEventBuilder makeLoggingEventBuilder(Level level) {
		return this.isQueuing.getAsBoolean() ? new DefaultLoggingEventBuilder(this, level)
				: this.target.makeLoggingEventBuilder(level);
	}

	@Override
	public void log(LoggingEvent event) {
		this.queue.add(this.target, event);
	}

	@Override
	protected void handleNormalizedLoggingCall(Level level, @Nullable Marker marker, @Nullable String pattern,
			@Nullable Object @Nullable [] arguments, @Nullable Throwable cause) {
		boolean queues = this.isQueuing.getAsBoolean();
		if (!queues && this.target instanceof LocationAwareLogger located) {
			// The log then names the caller as the source of the line, and not this class
			located.log(null, getFullyQualifiedCallerName(), level.toInt(), pattern, arguments, cause);
			return;
		}
		DefaultLoggingEvent event = new DefaultLoggingEvent(level, this.target);
		event.setMessage(pattern);
		event.setThrowable(cause);
		if (arguments != null) {
			event.addArguments(arguments);
		}
		if (queues) {
			log(event);
		}
		else {
			LogLine.of(this.target, event).write();
		}
	}

	@Override
	protected String getFullyQualifiedCallerName() {
		return AbstractLogger.class.getName();
	}

	@Override
	public boolean isTraceEnabled() {
		return this.target.isTraceEnabled();
	}

	@Override
	public boolean isDebugEnabled() {
		return this.target.isDebugEnabled();
	}

	@Override
	public boolean isInfoEnabled() {
		return this.target.isInfoEnabled();
	}

	@Override
	public boolean isWarnEnabled() {
		return this.target.isWarnEnabled();
	}

	@Override
	public boolean isErrorEnabled() {
		return this.target.isErrorEnabled();
	}

}
