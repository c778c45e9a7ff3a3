package io.quorumlock.time;

import java.util.concurrent.CompletableFuture;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorumlock.log.Loggers;
import io.quorumlock.testkit.junit.ImmediateLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which threads wait for a log that has stalled.
 */
class StalledLogTests {

	private final Logger target = (Logger) LoggerFactory.getLogger(StalledLogTests.class);

	private final CompletableFuture<Thread> writer = new CompletableFuture<>();

	private final CompletableFuture<Void> logMoves = new CompletableFuture<>();

	@BeforeEach
	void stallLog() {
		System.clearProperty(ImmediateLog.PROPERTY);
		AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
			@Override
			protected void append(ILoggingEvent event) {
				StalledLogTests.this.writer.complete(Thread.currentThread());
				StalledLogTests.this.logMoves.join();
			}
		};
		appender.start();
		this.target.addAppender(appender);
	}

	@AfterEach
	void letLogMove() {
		this.logMoves.complete(null);
		this.target.detachAndStopAllAppenders();
		System.setProperty(ImmediateLog.PROPERTY, "true");
	}

	@Test
	void engineGoesOnAndCanBeClosed() {
		try (EngineLoop engine = new EngineLoop()) {
			engine.execute(this::warn);
			assertThat(CompletableFuture.supplyAsync(Thread::currentThread, engine::execute).join())
				.isNotSameAs(this.writer.join());
		}
	}

	@Test
	void workOfTheApplicationWritesItsLinesItself() {
		Thread thread = DaemonThreads.thread(Loggers.direct(this::warn), "job");
		thread.start();
		assertThat(this.writer.join()).isSameAs(thread);
	}

	private void warn() {
		Loggers.get(StalledLogTests.class).warn("A node is down");
	}

}
