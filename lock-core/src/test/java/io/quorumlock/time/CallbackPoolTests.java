package io.quorumlock.time;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Phaser;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests for {@link CallbackPool}. */
class CallbackPoolTests {

	private final AtomicInteger threads = new AtomicInteger();

	/** New threads get no processor until this is completed. */
	private final CompletableFuture<Void> processor = new CompletableFuture<>();

	private final CompletableFuture<Throwable> uncaught = new CompletableFuture<>();

	private final CallbackPool pool = new CallbackPool((task) -> {
		this.threads.incrementAndGet();
		Thread thread = new Thread(() -> {
			this.processor.join();
			task.run();
		});
		thread.setUncaughtExceptionHandler((failed, ex) -> this.uncaught.complete(ex));
		return thread;
	});

	@AfterEach
	void shutDown() {
		this.processor.complete(null);
		this.pool.shutdown();
	}

	@Test
	void burstOnABusyMachineMakesTheCallerStartOneThread() throws InterruptedException {
		CountDownLatch done = new CountDownLatch(1000);
		for (int i = 0; i < 1000; i++) {
			this.pool.execute(done::countDown);
		}
		assertThat(this.threads).hasValue(1);
		this.processor.complete(null);
		done.await();
	}

	@Test
	void callbacksThatBlockAllRunAtTheSameTime() {
		Phaser all = new Phaser(21);
		for (int i = 0; i < 20; i++) {
			this.pool.execute(all::arriveAndAwaitAdvance);
		}
		this.processor.complete(null);
		all.arriveAndAwaitAdvance();
		assertThat(this.threads).hasValueGreaterThanOrEqualTo(20);
	}

	@Test
	void acceptedCallbacksRunAfterTheShutdownWhateverEarlierOnesDid() {
		CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
		this.pool.execute(() -> {
			Thread.currentThread().interrupt();
			throw new IllegalStateException("failed");
		});
		this.pool.execute(() -> interrupted.complete(Thread.currentThread().isInterrupted()));
		this.pool.shutdown();
		assertThatExceptionOfType(RejectedExecutionException.class).isThrownBy(() -> this.pool.execute(() -> {
		}));
		this.processor.complete(null);
		assertThat(interrupted.join()).isFalse();
		assertThat(this.uncaught.join()).hasMessage("failed");
	}

}
