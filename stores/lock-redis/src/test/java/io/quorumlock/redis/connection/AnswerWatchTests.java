package io.quorumlock.redis.connection;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.testing.ManualTimers;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class AnswerWatchTests {

	private final ManualTimers timers = new ManualTimers();

	private final AtomicInteger cuts = new AtomicInteger();

	private final AnswerWatch watch = new AnswerWatch(this.timers, Duration.ofMillis(100), this.cuts::incrementAndGet);

	@Test
	void unansweredBatchIsNoticed() {
		this.watch.sent();
		this.timers.advance(Duration.ofMillis(99));
		assertThat(this.cuts).hasValue(0);
		this.timers.advance(Duration.ofMillis(1));
		assertThat(this.cuts).hasValue(1);
	}

	@Test
	void firstAnswerAfterIdlenessIsDoubtedSooner() {
		AtomicInteger doubts = new AtomicInteger();
		AnswerWatch doubting = new AnswerWatch(this.timers, Duration.ofMillis(10), doubts::incrementAndGet,
				Duration.ofMillis(100), this.cuts::incrementAndGet);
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
		this.watch.sent();
		this.watch.answered();
		this.timers.advance(Duration.ofSeconds(1));
		assertThat(this.cuts).hasValue(0);
		assertThat(this.timers.pending()).isZero();
	}

	@Test
	void busyConnectionIsLeftAlone() {
		this.watch.sent();
		for (int i = 0; i < 100; i++) {
			this.watch.sent();
			this.timers.advance(Duration.ofMillis(50));
			this.watch.answered();
		}
		assertThat(this.cuts).hasValue(0);
		this.timers.advance(Duration.ofMillis(200));
		assertThat(this.cuts).hasValue(1);
	}

	@Test
	void batchSentAfterIdlenessIsWatched() {
		this.watch.sent();
		this.watch.answered();
		this.timers.advance(Duration.ofSeconds(1));
		this.watch.sent();
		this.timers.advance(Duration.ofMillis(100));
		assertThat(this.cuts).hasValue(1);
	}

	@Test
	void stopEndsWatch() {
		this.watch.sent();
		this.watch.stop();
		this.timers.advance(Duration.ofSeconds(1));
		assertThat(this.cuts).hasValue(0);
		assertThat(this.timers.pending()).isZero();
	}

}
