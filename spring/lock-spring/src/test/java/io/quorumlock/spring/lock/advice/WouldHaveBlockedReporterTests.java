package io.quorumlock.spring.lock.advice;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.spring.lock.LockWouldHaveBlocked;
import io.quorumlock.testing.ManualTicker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link WouldHaveBlockedReporter}.
 */
class WouldHaveBlockedReporterTests {

	private static final LockName ORDER = LockName.of("orders", "42");

	private final Logger logger = (Logger) LoggerFactory.getLogger(WouldHaveBlockedReporter.class);

	private final ListAppender<ILoggingEvent> appender = new ListAppender<>();

	// A monotonic clock may begin just before it overflows
	private final ManualTicker ticker = new ManualTicker(Long.MAX_VALUE - 10);

	private final List<LockWouldHaveBlocked> told = new ArrayList<>();

	@BeforeEach
	void listen() {
		this.logger.addAppender(this.appender);
		this.appender.start();
	}

	@AfterEach
	void stopListening() {
		this.logger.detachAppender(this.appender);
	}

	@Test
	void startWarnsThatNothingIsBlocked() {
		blocks(this.told::add);
		assertThat(this.appender.list).singleElement().satisfies((line) -> {
			assertThat(line.getLevel()).isEqualTo(Level.WARN);
			assertThat(line.getFormattedMessage()).contains("lock.mode is 'observe'");
		});
	}

	@Test
	void listenersAreToldEachTimeAndTheLogOncePerNameAndMinute() {
		WouldHaveBlockedReporter blocks = blocks(this.told::add);
		blocks.refused(ORDER, new LockNotAcquiredException(ORDER, Duration.ZERO, "shop-2"));
		blocks.refused(LockName.of("orders", "43"), new LockNotAcquiredException(ORDER, Duration.ZERO));
		this.ticker.advance(Duration.ofSeconds(59));
		blocks.lost(ORDER, "gone");
		assertThat(lines()).hasSize(1);
		blocks.refused(LockName.of("stock"), new QuorumUnavailableException(ORDER, Duration.ZERO, 1, List.of()));
		assertThat(lines()).hasSize(2);
		this.ticker.advance(Duration.ofSeconds(1));
		blocks.lost(ORDER, "gone");
		assertThat(lines()).hasSize(3);
		assertThat(lines().get(0))
			.startsWith("Lock 'orders/42' would have blocked a call (CONTENDED), but the method ran: ")
			.endsWith(" 0 similar lines for this name were left out");
		assertThat(lines().get(2)).contains("(LOST)", "gone", " 2 similar lines for this name");
		assertThat(this.told).hasSize(5);
		assertThat(this.told.get(0).holder()).isEqualTo("shop-2");
	}

	@Test
	void failingListenerDoesNotReachTheMethod() {
		WouldHaveBlockedReporter blocks = blocks((block) -> {
			throw new IllegalStateException("listener");
		});
		blocks.lost(ORDER, "gone");
		assertThat(this.appender.list).last()
			.satisfies((line) -> assertThat(line.getFormattedMessage()).startsWith("A listener threw an exception"));
	}

	private WouldHaveBlockedReporter blocks(Consumer<LockWouldHaveBlocked> publisher) {
		return new WouldHaveBlockedReporter(publisher, this.ticker);
	}

	private List<String> lines() {
		return this.appender.list.stream()
			.filter((line) -> line.getLevel().equals(Level.INFO))
			.map(ILoggingEvent::getFormattedMessage)
			.toList();
	}

}
