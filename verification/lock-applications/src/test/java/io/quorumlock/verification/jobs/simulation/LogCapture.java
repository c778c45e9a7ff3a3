package io.quorumlock.verification.jobs.simulation;

import java.util.function.BiConsumer;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import org.slf4j.LoggerFactory;

/**
 * Diverts the library's log from the console, and tells which process wrote each line.
 */
final class LogCapture extends AppenderBase<ILoggingEvent> implements AutoCloseable {

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.quorumlock");

	private final Level level = this.logger.getLevel();

	private final BiConsumer<SimulatedProcess, String> lines;

	LogCapture(BiConsumer<SimulatedProcess, String> lines) {
		this.lines = lines;
		start();
		this.logger.setLevel(Level.INFO);
		this.logger.setAdditive(false);
		this.logger.addAppender(this);
	}

	@Override
	protected void append(ILoggingEvent event) {
		SimulatedThread.Activity activity = SimulatedThread.currentActivity();
		if (activity != null) {
			String cause = (event.getThrowableProxy() != null) ? " (" + event.getThrowableProxy().getClassName() + ")"
					: "";
			this.lines.accept(activity.process, event.getLevel() + " " + event.getFormattedMessage() + cause);
		}
	}

	@Override
	public void close() {
		this.logger.detachAppender(this);
		this.logger.setAdditive(true);
		this.logger.setLevel(this.level);
	}

}
