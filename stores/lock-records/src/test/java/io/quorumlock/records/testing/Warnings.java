package io.quorumlock.records.testing;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import org.slf4j.LoggerFactory;

/** Collects the warnings and errors that the library logs until it is closed. */
public final class Warnings extends AppenderBase<ILoggingEvent> implements AutoCloseable {

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.quorumlock");

	private final List<String> lines = new CopyOnWriteArrayList<>();

	public Warnings() {
		start();
		this.logger.addAppender(this);
	}

	public List<String> lines() {
		return this.lines;
	}

	@Override
	protected void append(ILoggingEvent event) {
		if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
			this.lines.add(event.getFormattedMessage() + ((event.getThrowableProxy() != null) ? " [stack trace]" : ""));
		}
	}

	@Override
	public void close() {
		this.logger.detachAppender(this);
	}

}
