package io.quorumlock.time;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

import io.quorumlock.testing.ManualTimers;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two threads take turns as the engine's thread. A task that is lost makes its test hang.
 */
class EngineLoopTests {

	private final EngineLoop loop = new EngineLoop();

	private final AtomicBoolean needed = new AtomicBoolean();

	private final List<Thread> inlineRunners = new ArrayList<>();

	@AfterEach
	void close() {
		this.needed.set(true);
		this.inlineRunners.forEach(LockSupport::unpark);
		this.loop.close();
	}

	@Test
	void inlineRunnerRunsTheTasksUntilItIsNeeded() throws Exception {
		Thread inlineRunner = runInline();
		assertThat(threadOfATask()).isEqualTo("inline-runner");
		this.needed.set(true);
		LockSupport.unpark(inlineRunner);
		inlineRunner.join();
		assertThat(threadOfATask()).isEqualTo("lock-watchdog");
	}

	@Test
	void threadThatIsNeededAtOnceLeavesItsTaskToTheWatchdog() throws Exception {
		CompletableFuture<String> thread = new CompletableFuture<>();
		this.loop.runInline(() -> thread.complete(Thread.currentThread().getName()), () -> 0);
		assertThat(thread.get()).isEqualTo("lock-watchdog");
	}

	@Test
	void inlineRunnerLeavesByItselfWhenItsSpareTimeIsOver() {
		for (Timers timers : List.of(this.loop, new ManualTimers())) {
			AtomicLong spareMillis = new AtomicLong(4);
			timers.runInline(Thread::onSpinWait, () -> TimeUnit.MILLISECONDS.toNanos(spareMillis.decrementAndGet()));
			assertThat(spareMillis.get()).isNotPositive();
		}
	}

	@Test
	void tasksRunOneAtATimeAndInOrderWhileAnInlineRunnerComesAndGoes() throws Exception {
		AtomicBoolean over = new AtomicBoolean();
		Thread inlineRunner = new Thread(() -> {
			while (!over.get()) {
				this.loop.runInline(Thread::onSpinWait, () -> over.get() ? 0 : spareNanos());
				this.needed.set(false);
			}
		});
		inlineRunner.start();
		int tasks = Cases.count(4000, 20_000);
		List<Integer> order = new ArrayList<>();
		for (int i = 0; i < tasks; i++) {
			int number = i;
			CountDownLatch done = new CountDownLatch(1);
			this.loop.execute(() -> {
				order.add(this.loop.inThread() ? number : -1);
				done.countDown();
			});
			if (i % 7 == 0) {
				this.needed.set(true);
				LockSupport.unpark(inlineRunner);
			}
			if (i % 10 == 9) {
				done.await();
			}
		}
		over.set(true);
		LockSupport.unpark(inlineRunner);
		inlineRunner.join();
		assertThat(order).isEqualTo(IntStream.range(0, tasks).boxed().toList());
	}

	@Test
	void timerThatIsCancelledBetweenItsTimeAndItsTurnDoesNotFire() throws Exception {
		Thread watchdog = restingWatchdog();
		runInline();
		AtomicBoolean fired = new AtomicBoolean();
		CompletableFuture.runAsync(() -> {
			Timers.Timer timer = this.loop.schedule(0, () -> fired.set(true));
			awaitParkedIn("takeTurn", watchdog);
			timer.cancel();
		}, this.loop::execute).get();
		threadOfATask();
		assertThat(fired).isFalse();
	}

	@Test
	void endlessTasksDoNotKeepATimerFromFiring() throws Exception {
		CountDownLatch fired = new CountDownLatch(1);
		this.loop.execute(() -> {
			this.loop.schedule(TimeUnit.MILLISECONDS.toNanos(1), fired::countDown);
			repeatUntil(fired);
		});
		assertThat(fired.await(TestTimeouts.MILLIS, TimeUnit.MILLISECONDS)).isTrue();
	}

	@Test
	void taskThatFailsStopsNoOther() throws Exception {
		this.loop.execute(() -> {
			throw new IllegalStateException("on purpose");
		});
		assertThat(threadOfATask()).isEqualTo("lock-watchdog");
	}

	@Test
	void whatWasAcceptedRunsAlsoAfterTheEnd() throws Exception {
		CountDownLatch left = new CountDownLatch(1000);
		this.loop.execute(() -> {
			IntStream.range(0, 1000).forEach((i) -> this.loop.execute(left::countDown));
			this.loop.close();
		});
		left.await();
		assertThat(this.loop.later(left::countDown)).isFalse();
	}

	private void repeatUntil(CountDownLatch end) {
		if (end.getCount() > 0) {
			this.loop.later(() -> repeatUntil(end));
		}
	}

	private Thread restingWatchdog() throws Exception {
		Thread watchdog = CompletableFuture.supplyAsync(Thread::currentThread, this.loop::execute).get();
		awaitParkedIn("getTask", watchdog);
		return watchdog;
	}

	private static void awaitParkedIn(String method, Thread thread) {
		Await.until("the thread is parked in " + method,
				() -> Arrays.toString(thread.getStackTrace()).matches(".*\\.park\\(.*\\." + method + "\\(.*"));
	}

	private Thread runInline() throws InterruptedException {
		CountDownLatch begun = new CountDownLatch(1);
		Thread thread = new Thread(() -> this.loop.runInline(begun::countDown, this::spareNanos), "inline-runner");
		this.inlineRunners.add(thread);
		thread.start();
		begun.await();
		return thread;
	}

	private long spareNanos() {
		return this.needed.get() ? 0 : Long.MAX_VALUE;
	}

	private String threadOfATask() throws Exception {
		return CompletableFuture.supplyAsync(() -> Thread.currentThread().getName(), this.loop::execute).get();
	}

}
