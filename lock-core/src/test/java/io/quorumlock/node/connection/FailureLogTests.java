package io.quorumlock.node.connection;

import java.sql.SQLException;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.read.ListAppender;
import io.quorumlock.time.EngineLoop;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;

import static org.assertj.core.api.Assertions.assertThat;

class FailureLogTests {

	private final ListAppender<ILoggingEvent> entries = new ListAppender<>();

	private final Logger logger = new LoggerContext().getLogger("node");

	private final FailureLog log = new FailureLog("database", this.logger);

	@BeforeEach
	void record() {
		this.entries.start();
		this.logger.addAppender(this.entries);
	}

	@Test
	void entryHasTheStackTracesButNoMessages() {
		IllegalStateException failure = new IllegalStateException("p1anted", new SQLException("p1anted", "08001", 7));
		failure.addSuppressed(new IllegalArgumentException("p1anted"));
		this.log.run("connecting", () -> {
			throw failure;
		});
		assertThat(ThrowableProxyUtil.asString(this.entries.list.get(0).getThrowableProxy()))
			.contains("java.lang.IllegalStateException", "java.sql.SQLException (SQL state 08001, error code 7)",
					"FailureLogTests.entryHasTheStackTracesButNoMessages")
			.doesNotContain("p1anted");
	}

	@Test
	void answerThatReachesAClosedEngineIsNoBug() {
		EngineLoop engine = new EngineLoop();
		engine.close();
		this.log.run("handling an answer", () -> engine.execute(() -> {
		}));
		assertThat(this.entries.list).singleElement()
			.satisfies((entry) -> assertThat(entry.getLevel()).hasToString("DEBUG"));
	}

	@Test
	void repeatedFailureDoesNotFloodTheLogOrHideAnother() {
		for (int i = 0; i < 500; i++) {
			this.log.failed(Level.WARN, "purging", new SQLException("row " + i, "42501"));
		}
		this.log.unexpected("purging", new IllegalStateException());
		String advice = ". Find the cause in the stack trace and in the log of the store, and remove it. No restart is "
				+ "needed. Only the occurrences 1, 10, 100 and so on are logged";
		assertThat(this.entries.list).extracting(ILoggingEvent::getFormattedMessage)
			.containsExactly("Failure while purging (store 'database', occurrence 1)" + advice,
					"Failure while purging (store 'database', occurrence 10)" + advice,
					"Failure while purging (store 'database', occurrence 100)" + advice,
					"Unexpected error while purging (store 'database', occurrence 1). Please report this as a bug");
	}

}
