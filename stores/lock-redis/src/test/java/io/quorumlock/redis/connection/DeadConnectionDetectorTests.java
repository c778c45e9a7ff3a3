package io.quorumlock.redis.connection;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.testing.ManualTimers;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DeadConnectionDetectorTests {

	private final ManualTimers timers = new ManualTimers();

	private final AtomicInteger cuts = new AtomicInteger();

	private final DeadConnectionDetector detector = new DeadConnectionDetector(this.timers, Duration.ofMillis(100),
			this.cuts::incrementAndGet);

	@Test
	void unansweredBatchIsNoticed() {
		this.detector.sent();
		this.timers.advance(Duration.ofMillis(99));
		assertThat(this.cuts).hasValue(0);
		this.timers.advance(Duration.ofMillis(1));
		assertThat(this.cuts).hasValue(1);
	}

	@Test
	void firstAnswerAfterIdlenessIsDoubtedSooner() {
		AtomicInteger doubts = new AtomicInteger();
		DeadConnectionDetector doubting = new DeadConnectionDetector(this.timers, Duration.ofMillis(10),
				doubts::incrementAndGet, Duration.ofMillis(100), this.cuts::incrementAndGet);
		doubting.sent();
		this.timers.advance(Duration.ofMillis(10));
		assertThat(doubts).hasValue(1);
		assertThat(doubting.hasAnswered()).isFalse();
		doubting.answered();
		assertThat(doubting.hasAnswered()).isTrue();
		doubting.sent();
		this.timers.advance(Duration.ofMillis(80));
		doubting.answered();
		assertThat(doubts).hasValue(1);
		this.timers.advance(Duration.ofMillis(300));
		assertThat(this.timers.pending()).isZero();
		doubting.sent();
		this.timers.advance(Duration.ofMillis(99));
		assertThat(doubts).hasValue(2);
		assertThat(this.cuts).hasValue(0);
		this.timers.advance(Duration.ofMillis(1));
		assertThat(this.cuts).hasValue(1);
	}

	@Test
	void idleConnectionIsLeftAlone() {
		this.detector.sent();
		this.detector.answered();
		this.timers.advance(Duration.ofSeconds(1));
		assertThat(this.cuts).hasValue(0);
		assertThat(this.timers.pending()).isZero();
	}

	@Test
	void busyConnectionIsLeftAlone() {
		this.detector.sent();
		for (int i = 0; i < 100; i++) {
			this.detector.sent();
			this.timers.advance(Duration.ofMillis(50));
			this.detector.answered();
		}
		assertThat(this.cuts).hasValue(0);
		this.timers.advance(Duration.ofMillis(200));
		assertThat(this.cuts).hasValue(1);
	}

	@Test
	void batchSentAfterIdlenessIsMonitored() {
		this.detector.sent();
		this.detector.answered();
		this.timers.advance(Duration.ofSeconds(1));
		this.detector.sent();
		this.timers.advance(Duration.ofMillis(100));
		assertThat(this.cuts).hasValue(1);
	}

	@Test
	void stopEndsDetection() {
		this.detector.sent();
		this.detector.stop();
		this.timers.advance(Duration.ofSeconds(1));
		assertThat(this.cuts).hasValue(0);
		assertThat(this.timers.pending()).isZero();
	}

}
