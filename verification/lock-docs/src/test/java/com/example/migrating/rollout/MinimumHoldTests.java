package com.example.migrating.rollout;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.OnContention;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.task.TaskExecutor;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tries what the guide gives in place of {@code lockAtLeastFor} to methods that are no
 * jobs. Without a minimum hold time, each of them runs on both instances.
 */
@RealTime
class MinimumHoldTests {

	private final AtomicInteger runs = new AtomicInteger();

	@ParameterizedTest
	@CsvSource({ "1h, 1", "0s, 2" })
	void listenerForTheStart(String minHold, int expected) throws InterruptedException {
		try (Rollout rollout = rollout(Listener.class, minHold)) {
			rollout.deploy(Stage.NEW, Stage.NEW);
			assertThat(this.runs).hasValue(expected);
		}
	}

	@ParameterizedTest
	@CsvSource({ "1h, 1", "0s, 2" })
	void asynchronousScheduledMethod(String minHold, int expected) throws InterruptedException {
		try (Rollout rollout = rollout(AsyncJob.class, minHold)) {
			rollout.deploy(Stage.NEW, Stage.NEW);
			rollout.instance(0).getBean(ManualScheduler.class).tick();
			rollout.instance(1).getBean(ManualScheduler.class).tick();
			assertThat(this.runs).hasValue(expected);
		}
	}

	private Rollout rollout(Class<?> bean, String minHold) {
		return new Rollout((stage, application) -> application.sources(AsyncConfiguration.class, bean)
			.properties("min-hold=" + minHold)
			.initializers(
					(GenericApplicationContext context) -> context.registerBean(AtomicInteger.class, () -> this.runs)));
	}

	@EnableAsync
	static class AsyncConfiguration {

		/** Runs each task on a thread of its own, and waits for its end. */
		@Bean
		TaskExecutor taskExecutor() {
			return (task) -> CompletableFuture.runAsync(task, (work) -> new Thread(work).start()).join();
		}

	}

	static class Listener {

		private final AtomicInteger runs;

		Listener(AtomicInteger runs) {
			this.runs = runs;
		}

		@EventListener(ApplicationReadyEvent.class)
		@DistributedLock(name = "import", minHold = "${min-hold}", waitTime = "0s", onContention = OnContention.SKIP)
		public void run() {
			this.runs.incrementAndGet();
		}

	}

	static class AsyncJob {

		private final AtomicInteger runs;

		AsyncJob(AtomicInteger runs) {
			this.runs = runs;
		}

		@Async
		@Scheduled(cron = Work.CRON)
		@DistributedLock(name = "import", minHold = "${min-hold}", waitTime = "0s", onContention = OnContention.SKIP)
		public void run() {
			this.runs.incrementAndGet();
		}

	}

}
