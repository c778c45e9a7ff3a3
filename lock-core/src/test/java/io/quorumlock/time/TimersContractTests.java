package io.quorumlock.time;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** All {@link Timers} that run an engine treat a task that throws in the same way. */
class TimersContractTests {

	abstract static class Contract {

		private static final String FAILED = "ERROR A task of the lock engine failed unexpectedly. "
				+ "Please report this as a bug";

		private final RecordedLog log = new RecordedLog(Timers.class.getPackageName());

		abstract Timers timers();

		abstract void shutDown();

		@AfterEach
		void close() {
			shutDown();
			this.log.close();
		}

		@Test
		void exceptionOfATaskIsLogged() {
			timers().execute(() -> {
				throw new IllegalStateException("on purpose");
			});
			assertThat(logAtTheNextTimer().join()).containsExactly(FAILED);
			assertThat(timers().breakdown().hasOccurred()).isFalse();
		}

		@Test
		void errorOfATimerCausesABreakdownAndLaterTasksStillRun() {
			Error error = new LinkageError("on purpose");
			CompletableFuture<Boolean> onEngineThread = new CompletableFuture<>();
			Thread test = Thread.currentThread();
			timers().breakdown().onBreakdown(() -> onEngineThread.complete(Thread.currentThread() != test));
			timers().schedule(0, () -> {
				throw error;
			});
			assertThat(onEngineThread.join()).isTrue();
			assertThat(timers().breakdown().cause()).isSameAs(error);
			assertThat(logAtTheNextTimer().join()).isEmpty();
		}

		@Test
		void stepOfABreakdownIsRepeatedUntilThereIsMemory() {
			AtomicInteger tries = new AtomicInteger();
			CompletableFuture<Void> next = new CompletableFuture<>();
			timers().breakdown().onBreakdown(() -> {
				if (tries.incrementAndGet() < 3) {
					throw new OutOfMemoryError("on purpose");
				}
			});
			timers().breakdown().onBreakdown(() -> {
				throw new IllegalStateException("on purpose");
			});
			timers().breakdown().onBreakdown(() -> next.complete(null));
			timers().breakdown().report(new OutOfMemoryError("on purpose"));
			next.join();
			assertThat(tries).hasValue(3);
		}

		@Test
		void rejectionBeforeTheShutdownIsLogged() {
			timers().execute(() -> {
				throw new RejectedExecutionException("on purpose");
			});
			assertThat(logAtTheNextTimer().join()).containsExactly(FAILED);
		}

		@Test
		void rejectionAfterTheShutdownIsNotLogged() {
			CompletableFuture<List<String>> lines = new CompletableFuture<>();
			timers().execute(() -> {
				timers().execute(() -> lines.complete(this.log.lines()));
				shutDown();
				timers().execute(Thread::onSpinWait);
			});
			assertThat(lines.join()).isEmpty();
		}

		private CompletableFuture<List<String>> logAtTheNextTimer() {
			CompletableFuture<List<String>> lines = new CompletableFuture<>();
			timers().schedule(0, () -> lines.complete(this.log.lines()));
			return lines;
		}

	}

	@Nested
	class OfEngineLoop extends Contract {

		private final EngineLoop loop = new EngineLoop();

		@Override
		Timers timers() {
			return this.loop;
		}

		@Override
		void shutDown() {
			this.loop.close();
		}

	}

	@Nested
	class OfExecutor extends Contract {

		private final ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor();

		private final ExecutorTimers timers = new ExecutorTimers(this.executor, () -> false);

		@Test
		void anotherThreadRunsTheBreakdownAndTheTimersIfTheThreadEnds() {
			CompletableFuture<Boolean> inThread = new CompletableFuture<>();
			this.timers.breakdown()
				.onBreakdown(() -> this.timers.schedule(1, () -> inThread.complete(this.timers.inThread())));
			this.executor.shutdown();
			this.timers.threadEnds();
			assertThat(inThread.join()).isTrue();
			this.timers.closeSubstitute();
		}

		@Test
		void timersOfAnEarlierBreakdownAreSetAgainIfTheThreadEnds() {
			List<Thread> threads = new CopyOnWriteArrayList<>();
			this.timers.breakdown().onBreakdownSetTimers(() -> threads.add(Thread.currentThread()));
			this.timers.breakdown().report(new OutOfMemoryError("on purpose"));
			Await.until("the step has run", () -> threads.size() == 1);
			this.executor.shutdown();
			this.timers.threadEnds();
			Await.until("the step has run on the substitute", () -> Set.copyOf(threads).size() == 2);
			this.timers.closeSubstitute();
		}

		@Test
		void callerLeavesTheStepsToTheSubstituteWhileTheThreadEnds() {
			CompletableFuture<Thread> ranOn = new CompletableFuture<>();
			this.timers.breakdown().onBreakdown(() -> ranOn.complete(Thread.currentThread()));
			this.executor.shutdown();
			this.timers.breakdown().report(new OutOfMemoryError("on purpose"));
			this.timers.threadEnds();
			assertThat(ranOn.join()).isNotSameAs(Thread.currentThread());
			this.timers.closeSubstitute();
		}

		@Test
		void timerOfAnExecutorThatHasEndedCanBeCancelled() {
			AtomicInteger rejections = new AtomicInteger();
			ScheduledFuture<?> future = answering(ScheduledFuture.class, () -> {
				rejections.incrementAndGet();
				throw new RejectedExecutionException("event executor terminated");
			});
			ScheduledExecutorService ended = answering(ScheduledExecutorService.class, () -> future);
			new ExecutorTimers(ended, () -> false).schedule(1, Thread::onSpinWait).cancel();
			assertThat(rejections).hasValue(1);
		}

		private static <T> T answering(Class<T> type, Supplier<?> answer) {
			return type.cast(Proxy.newProxyInstance(TimersContractTests.class.getClassLoader(), new Class<?>[] { type },
					(proxy, method, arguments) -> answer.get()));
		}

		@Override
		Timers timers() {
			return this.timers;
		}

		@Override
		void shutDown() {
			this.executor.shutdown();
		}

	}

}
