package io.quorumlock.time;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;

import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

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

	@Test
	void interruptEndsOnlyAWaitWithoutAResult() throws Exception {
		Thread.currentThread().interrupt();
		assertThat(Waits.get(CompletableFuture.completedStage(1))).isOne();
		assertThatExceptionOfType(InterruptedException.class).isThrownBy(() -> Waits.get(new CompletableFuture<>()));
		assertThat(Thread.interrupted()).isFalse();
	}

	@Test
	void getReportsATimeoutAndAFailure() {
		assertThatExceptionOfType(TimeoutException.class)
			.isThrownBy(() -> Waits.get(new CompletableFuture<>(), Duration.ofSeconds(Long.MIN_VALUE)));
		assertThatExceptionOfType(ExecutionException.class)
			.isThrownBy(() -> Waits.get(CompletableFuture.failedStage(new IllegalStateException())));
	}

	@Test
	void workerOfAStoppedPoolWaitsOnAndStaysInterrupted() {
		ForkJoinPool pool = new ForkJoinPool(1);
		CompletableFuture<Void> answer = new CompletableFuture<>();
		CompletableFuture<Boolean> interrupted = CompletableFuture.supplyAsync(() -> {
			pool.shutdownNow();
			Thread.currentThread().interrupt();
			Waits.join(answer);
			return Thread.interrupted();
		}, pool);
		Await.until("the worker waits", () -> answer.getNumberOfDependents() > 0);
		answer.complete(null);
		assertThat(interrupted.join()).isTrue();
	}

	@Test
	void exceptionOfTheActionIsNotTakenForThatOfThePool() {
		int[] calls = { 0 };
		assertThat(failureOnCommonPool(() -> Waits.uninterruptibly(() -> {
			throw new RejectedExecutionException("call " + ++calls[0]);
		}))).hasMessage("call 1");
	}

	@Test
	void callOutsideTheCommonPoolGetsTheInterruptAndThrowsItsOwnException() {
		assertThat(failureOnCommonPool(() -> {
			Thread.currentThread().interrupt();
			Waits.outsideCommonPool(() -> {
				assertThat(Waits.isOnCommonPool()).isFalse();
				throw new IllegalStateException(catchThrowable(new CompletableFuture<>()::get));
			});
		})).isInstanceOf(IllegalStateException.class).hasCauseInstanceOf(InterruptedException.class);
	}

	private static Throwable failureOnCommonPool(Runnable task) {
		CompletableFuture<Throwable> failure = new CompletableFuture<>();
		ForkJoinPool.commonPool().execute(() -> {
			failure.complete(catchThrowable(task::run));
			Thread.interrupted();
		});
		return failure.join();
	}

}
