package io.quorumlock.spring.datasource;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.regex.Pattern;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import org.slf4j.LoggerFactory;

/** The warnings of the pools while this is open. That of Tomcat does not use SLF4J. */
public final class Warnings implements AutoCloseable {

	private static final Pattern POOLS = Pattern
		.compile("com\\.(zaxxer|mchange|alibaba).*|org\\.apache\\.(tomcat|commons).*");

	private final List<String> lines = new CopyOnWriteArrayList<>();

	private final Logger root = (Logger) LoggerFactory.getLogger("ROOT");

	private final java.util.logging.Logger tomcat = java.util.logging.Logger.getLogger("org.apache.tomcat.jdbc");

	private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
		@Override
		protected void append(ILoggingEvent event) {
			if (event.getLevel().isGreaterOrEqual(Level.WARN) && POOLS.matcher(event.getLoggerName()).matches()) {
				Warnings.this.lines.add(event.getFormattedMessage());
			}
		}
	};

	private final Handler handler = new Handler() {
		@Override
		public void publish(LogRecord record) {
			if (record.getLevel().intValue() >= java.util.logging.Level.WARNING.intValue()) {
				Warnings.this.lines.add(record.getMessage());
			}
		}

		@Override
		public void flush() {
		}

		@Override
		public void close() {
		}
	};

	public Warnings() {
		this.appender.start();
		this.root.addAppender(this.appender);
		this.tomcat.addHandler(this.handler);
	}

	public List<String> lines() {
		return this.lines;
	}

	@Override
	public void close() {
		this.root.detachAppender(this.appender);
		this.tomcat.removeHandler(this.handler);
	}

}
