package io.quorumlock.testkit;

import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for {@link Await}. An interrupt stands for the end of the time limit. */
class AwaitTests {

	private final AtomicInteger runs = new AtomicInteger();

	@AfterEach
	void clearInterrupt() {
		Thread.interrupted();
	}

	@Test
	void waitEndsWithTheExpectedValue() {
		Await.until("it has run three times", this.runs::incrementAndGet, (seen) -> seen == 3);
		assertThat(this.runs).hasValue(3);
	}

	@Test
	void failedWaitShowsWhatWasLastSeen() {
		Thread.currentThread().interrupt();
		assertThatExceptionOfType(AssertionError.class)
			.isThrownBy(() -> Await.until("it has run", this.runs::get, (seen) -> seen > 0))
			.withMessage("Waited in vain until it has run. Last seen: 0");
	}

	@Test
	void waitThatIsInterruptedWhileItAsksShowsTheValueBefore() {
		assertThatExceptionOfType(AssertionError.class).isThrownBy(() -> Await.until("it leads", () -> {
			if (this.runs.incrementAndGet() == 1) {
				return "follower";
			}
			Thread.currentThread().interrupt();
			throw new IllegalStateException("interrupted");
		}, "leader"::equals)).withMessageEndingWith("Last seen: follower");
	}

}
