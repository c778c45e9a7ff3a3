package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.lease.EngineAnswers;
import io.quorumlock.testing.ManualTicker;
import io.quorumlock.testing.ManualTimers;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.Await;
import io.quorumlock.time.EngineLoop;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Timers;
import io.quorumlock.time.Waits;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A caller that nobody wakes makes its test hang. */
class RelayWaiterTests {

	private static final AcquireResult OUTCOME = new AcquireResult.Closed();

	private final ManualTimers timers = new ManualTimers();

	private RelayWaiter waiter = new RelayWaiter(answersOf(this.timers), 1);

	@Test
	void callersWakeEachOther() throws Exception {
		List<Caller> callers = Stream.generate(this::parked).limit(5).toList();
		callers.forEach(Caller::serve);
		this.timers.advance(Duration.ZERO);
		for (Caller caller : callers) {
			assertThat(caller.returned.get()).isSameAs(OUTCOME);
		}
	}

	@Test
	void callerThatWasInterruptedHoldsNobodyUp() throws Exception {
		Caller first = parked();
		Caller second = parked();
		first.serve();
		second.serve();
		first.thread.interrupt();
		assertThatExceptionOfType(ExecutionException.class).isThrownBy(first.returned::get)
			.withCauseInstanceOf(InterruptedException.class);
		this.timers.advance(Duration.ZERO);
		assertThat(second.returned.get()).isSameAs(OUTCOME);
	}

	/** Like a virtual thread while all carriers are pinned by those behind it. */
	@Test
	void callerThatCannotRunHoldsOthersUpForAMomentOnly() throws Exception {
		CompletableFuture<Void> carrier = new CompletableFuture<>();
		Caller stuck = parked(new CompletableFuture<>() {

			@Override
			public CompletableFuture<AcquireResult> whenComplete(
					BiConsumer<? super AcquireResult, ? super Throwable> action) {
				CompletableFuture<AcquireResult> next = super.whenComplete(action);
				Waits.join(carrier);
				return next;
			}

		});
		Caller behind = parked();
		stuck.serve();
		behind.serve();
		this.timers.advance(Duration.ofMillis(10));
		assertThat(behind.returned.get()).isSameAs(OUTCOME);
		carrier.complete(null);
		assertThat(stuck.returned.get()).isSameAs(OUTCOME);
	}

	@Test
	void lastTaskOfAnEngineThatEndsWakesItsCallers() throws Exception {
		EngineLoop loop = new EngineLoop();
		this.waiter = new RelayWaiter(answersOf(loop), 1);
		Caller caller = parked();
		loop.execute(() -> {
			loop.close();
			caller.serve();
		});
		assertThat(caller.returned.get()).isSameAs(OUTCOME);
	}

	/** The clock stands still, so no wait reaches its limit. */
	static EngineAnswers answersOf(Timers timers) {
		return new EngineAnswers(new EngineThread(new ManualTicker(), timers, Runnable::run),
				PatientSettings.of("test", "one", 1));
	}

	private Caller parked() {
		return parked(new CompletableFuture<>());
	}

	private Caller parked(CompletableFuture<AcquireResult> result) {
		FutureTask<AcquireResult> returned = new FutureTask<>(
				() -> this.waiter.await(LeaseRequest.of("orders"), Duration.ZERO, () -> result));
		Thread thread = new Thread(returned);
		thread.setDaemon(true);
		thread.start();
		Await.until("the caller is parked", () -> LockSupport.getBlocker(thread) instanceof AbstractQueuedSynchronizer);
		return new Caller(thread, result, returned);
	}

	private record Caller(Thread thread, CompletableFuture<AcquireResult> result, FutureTask<AcquireResult> returned) {

		void serve() {
			this.result.complete(OUTCOME);
		}

	}

}
