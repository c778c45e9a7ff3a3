package io.quorumlock.time;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;

import io.quorumlock.testing.RecordedLog;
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
		}

		@Test
		void errorOfATimerIsLogged() {
			timers().schedule(0, () -> {
				throw new LinkageError("on purpose");
			});
			assertThat(logAtTheNextTimer().join()).containsExactly(FAILED);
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

		@Override
		Timers timers() {
			return new ExecutorTimers(this.executor, () -> false);
		}

		@Override
		void shutDown() {
			this.executor.shutdown();
		}

	}

}
