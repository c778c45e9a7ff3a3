package io.quorumlock.time;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for {@link Waits}. */
class WaitsTests {

	@Test
	void waitEndsWithItsTimeAndKeepsAnInterrupt() {
		Thread.currentThread().interrupt();
		Waits.atMost(Duration.ofMillis(1), new CompletableFuture<>());
		assertThat(Thread.interrupted()).isTrue();
	}

	@Test
	void waitEndsWithTheFuture() {
		Waits.atMost(Duration.ofDays(1), CompletableFuture.completedFuture(null));
		assertThatExceptionOfType(CompletionException.class).isThrownBy(
				() -> Waits.atMost(Duration.ofDays(1), CompletableFuture.failedFuture(new IllegalStateException())));
	}

}
