package io.quorumlock.spring.fake;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import org.slf4j.LoggerFactory;

/**
 * The warnings of a class while this is open.
 */
public final class Warnings implements AutoCloseable {

	private final ListAppender<ILoggingEvent> appender = new ListAppender<>();

	private final Logger logger;

	private final Level level;

	public Warnings(Class<?> type) {
		this(type.getName());
	}

	/** Collects the warnings of a logger and of all loggers below it. */
	public Warnings(String logger) {
		this.logger = (Logger) LoggerFactory.getLogger(logger);
		this.level = this.logger.getLevel();
		this.logger.setLevel(Level.WARN);
		// Other threads log while a test reads the messages
		this.appender.list = new CopyOnWriteArrayList<>();
		this.logger.addAppender(this.appender);
		this.appender.start();
	}

	public List<String> messages() {
		return this.appender.list.stream().map(ILoggingEvent::getFormattedMessage).toList();
	}

	@Override
	public void close() {
		this.logger.detachAppender(this.appender);
		this.logger.setLevel(this.level);
	}

}
