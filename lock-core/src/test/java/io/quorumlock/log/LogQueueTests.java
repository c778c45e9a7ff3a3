package io.quorumlock.log;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;

import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.MDC;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LogQueue} and {@link QueuingLogger}.
 */
class LogQueueTests {

	private final List<ILoggingEvent> written = new CopyOnWriteArrayList<>();

	private final CompletableFuture<Thread> writer = new CompletableFuture<>();

	private final CompletableFuture<Void> logMoves = new CompletableFuture<>();

	private final LoggerContext context = new LoggerContext();

	private final LogQueue queue = new LogQueue(this.context.getLogger("reports"));

	private final Logger logger = new QueuingLogger(this.context.getLogger("engine"), this.queue, () -> true);

	@BeforeEach
	void stallLog() {
		AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
			@Override
			protected void append(ILoggingEvent event) {
				LogQueueTests.this.writer.complete(Thread.currentThread());
				LogQueueTests.this.logMoves.join();
				if (event.getMessage().equals("too much")) {
					throw new OutOfMemoryError();
				}
				event.prepareForDeferredProcessing();
				event.getCallerData();
				LogQueueTests.this.written.add(event);
			}
		};
		appender.start();
		this.context.setMDCAdapter(MDC.getMDCAdapter());
		this.context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(appender);
	}

	@AfterEach
	void letLogMove() {
		this.logMoves.complete(null);
	}

	@Test
	void lineIsWrittenAsItWasWhenItWasLogged() throws InterruptedException {
		StringBuilder state = new StringBuilder("down");
		MDC.put("tenant", "acme");
		this.logger.info("First");
		this.logger.warn("Node is {}", state, new IllegalStateException("plain"));
		this.logger.atError()
			.addKeyValue("token", 7L)
			.setCause(new IllegalStateException("fluent"))
			.log("Is {}", state);
		state.append(" no more");
		MDC.remove("tenant");
		assertThat(drain()).containsExactly("First", "Node is down", "Is down");
		assertThat(this.written).map((line) -> line.getLevel().toString()).containsExactly("INFO", "WARN", "ERROR");
		assertThat(this.written).allSatisfy((line) -> {
			assertThat(line.getLoggerName()).isEqualTo("engine");
			assertThat(line.getThreadName()).isEqualTo(Thread.currentThread().getName());
			assertThat(line.getMDCPropertyMap()).containsEntry("tenant", "acme");
		});
		assertThat(this.written.get(1).getThrowableProxy().getMessage()).isEqualTo("plain");
		assertThat(this.written.get(2).getThrowableProxy().getMessage()).isEqualTo("fluent");
		assertThat(this.written.get(2).getKeyValuePairs().get(0).value).isEqualTo(7L);
	}

	@Test
	void stalledLogDropsLinesKeepsRoomForWarningsAndSaysSoOnce() throws InterruptedException {
		this.logger.info("Stuck");
		this.writer.join();
		IntStream.range(0, LogQueue.CAPACITY).forEach((line) -> this.logger.info("Info"));
		IntStream.range(0, LogQueue.CAPACITY).forEach((line) -> this.logger.warn("Warning"));
		List<String> lines = drain();
		assertThat(lines).filteredOn("Info"::equals).hasSize(LogQueue.CAPACITY / 2);
		assertThat(lines).filteredOn("Warning"::equals).hasSize(LogQueue.CAPACITY / 2);
		assertThat(lines).filteredOn((line) -> line.contains("dropped"))
			.singleElement()
			.asString()
			.startsWith(LogQueue.CAPACITY + " log lines of the lock library were dropped");
	}

	@Test
	void lackOfMemoryInTheCallerOrTheWriterCostsOnlyThatLine() throws InterruptedException {
		this.logger.info("too much");
		this.logger.info("{}", new Object() {
			@Override
			public String toString() {
				throw new OutOfMemoryError();
			}
		});
		this.logger.info("Later");
		assertThat(drain()).hasSize(2).contains("Later").anyMatch((line) -> line.startsWith("2 log lines"));
	}

	@Test
	void idleWriterEndsAndTheNextLineStartsAnother() throws InterruptedException {
		this.logMoves.complete(null);
		this.logger.info("First");
		assertThat(this.writer.join().isDaemon()).isTrue();
		this.writer.join().join();
		this.logger.info("Second");
		Await.until("both lines are written", this.written::size, (seen) -> seen == 2);
	}

	@Test
	void otherThreadsWriteTheirLinesThemselves() {
		this.logMoves.complete(null);
		Logger direct = new QueuingLogger(this.context.getLogger("caller"), this.queue, () -> false);
		direct.info("Plain {}", 1);
		direct.atInfo().log("Fluent {}", 2);
		assertThat(this.writer).isCompletedWithValue(Thread.currentThread());
		assertThat(this.written).map(ILoggingEvent::getFormattedMessage).containsExactly("Plain 1", "Fluent 2");
		assertThat(this.written).map((line) -> line.getCallerData()[0].getClassName())
			.containsOnly(getClass().getName());
	}

	private List<String> drain() throws InterruptedException {
		Thread running = this.queue.finish();
		this.logMoves.complete(null);
		running.join();
		return this.written.stream().map(ILoggingEvent::getFormattedMessage).toList();
	}

}
