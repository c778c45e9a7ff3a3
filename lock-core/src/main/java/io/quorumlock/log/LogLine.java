package io.quorumlock.log;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.MDC;
import org.slf4j.event.KeyValuePair;
import org.slf4j.event.LoggingEvent;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.spi.LoggingEventBuilder;

/**
 * A log line that another thread can write later. Its arguments and fields have been
 * turned into strings, because the engine's objects go on changing, and only the engine's
 * thread may read them.
 */
final class LogLine {

	private final Logger logger;

	private final LoggingEvent event;

	private final List<@Nullable Object> arguments = new ArrayList<>();

	private final List<KeyValuePair> fields = new ArrayList<>();

	private final String thread = Thread.currentThread().getName();

	private final @Nullable Map<String, String> context = MDC.getCopyOfContextMap();

	private LogLine(Logger logger, LoggingEvent event) {
		this.logger = logger;
		this.event = event;
	}

	/** Records a line of the current thread. */
	static LogLine of(Logger logger, LoggingEvent event) {
		LogLine line = new LogLine(logger, event);
		for (Object argument : Objects.requireNonNullElse(event.getArguments(), List.of())) {
			line.arguments.add(fixed(argument));
		}
		for (KeyValuePair field : Objects.requireNonNullElse(event.getKeyValuePairs(), List.<KeyValuePair>of())) {
			line.fields.add(new KeyValuePair(field.key, fixed(field.value)));
		}
		return line;
	}

	private static @Nullable Object fixed(@Nullable Object value) {
		if (value == null || value instanceof String || value instanceof Long || value instanceof Integer
				|| value instanceof Boolean || value instanceof Throwable) {
			return value;
		}
		return value.getClass().isArray() ? MessageFormatter.basicArrayFormat("{}", new Object[] { value })
				: value.toString();
	}

	/** Writes the line as a line of the current thread. */
	void write() {
		LoggingEventBuilder line = this.logger.atLevel(this.event.getLevel());
		for (KeyValuePair field : this.fields) {
			line = line.addKeyValue(field.key, field.value);
		}
		line.setCause(this.event.getThrowable()).log(this.event.getMessage(), this.arguments.toArray());
	}

	/**
	 * Writes the line with the name and the MDC of the thread that has logged it. SLF4J
	 * cannot pass them on, so the current thread assumes them meanwhile.
	 */
	void writeForItsThread() {
		Thread current = Thread.currentThread();
		String ownName = current.getName();
		try {
			current.setName(this.thread);
			if (this.context != null) {
				MDC.setContextMap(this.context);
			}
			write();
		}
		finally {
			current.setName(ownName);
			MDC.clear();
		}
	}

}
