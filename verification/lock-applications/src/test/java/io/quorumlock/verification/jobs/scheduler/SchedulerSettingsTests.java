package io.quorumlock.verification.jobs.scheduler;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Delayed;
import java.util.concurrent.TimeUnit;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.job.Jobs;
import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.actuate.scheduling.ScheduledTasksEndpoint;
import org.springframework.boot.actuate.scheduling.ScheduledTasksEndpoint.ScheduledTasksDescriptor;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskHolder;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that locked jobs respect the pool size, the initial delay and the shutdown
 * settings of Spring's scheduler, and appear in its endpoint.
 */
class SchedulerSettingsTests {

	private static final String TWO_THREADS = "spring.task.scheduling.pool.size=2";

	private final Deployment deployment = new Deployment();

	@AfterEach
	void stop() {
		this.deployment.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void twoThreadsRunTwoJobsAtOnce(boolean locked) {
		Probe probe = new Probe("first", "second");
		this.deployment.start(Hourly.class, probe, TWO_THREADS, "lock.enabled=" + locked);
		probe.await("first", 1);
		probe.await("second", 1);
		assertThat(probe.endings()).isEmpty();
	}

	@Test
	void runOfAnOperatorWaitsForTheOnlyThread() {
		Probe probe = new Probe("first");
		Instance instance = this.deployment.start(Hourly.class, probe, "test.delay=1d");
		probe.await("first", 1);
		instance.jobs().run("rare");
		var queue = instance.context()
			.getBean(ThreadPoolTaskScheduler.class)
			.getScheduledThreadPoolExecutor()
			.getQueue();
		Await.until("a run waits in the queue",
				() -> queue.stream().anyMatch((task) -> ((Delayed) task).getDelay(TimeUnit.MILLISECONDS) <= 0));
		assertThat(probe.calls("rare")).isEmpty();
		probe.unblock();
		probe.await("rare", 1);
	}

	@Test
	@Tag("slow")
	void nothingIsTakenOverBeforeTheInitialDelay() {
		Instance former = this.deployment.start(Hourly.class, new Probe("first", "second"), TWO_THREADS);
		former.probe().await("first", 1);
		former.probe().await("second", 1);
		former.lose("second");
		Instance instance = this.deployment.start(Hourly.class, new Probe(), "test.delay=1d");
		instance.awaitTick("first");
		former.lose("first");
		// This takeover shows that the instance has looked at the store since its start
		instance.probe().await("first", 1);
		instance.jobs().run("rare");
		instance.probe().await("rare", 1);
		assertThat(instance.probe().calls("second")).isEmpty();
	}

	@Test
	void actuatorListsTheSameTasksAndShowsAnExtraRun() {
		Instance plain = this.deployment.start(Hourly.class, new Probe(), Deployment.WITHOUT_LOCK);
		Instance locked = this.deployment.start(Hourly.class, new Probe());
		assertThat(tasks(locked).getCron().get(0).getLastExecution()).isNull();
		locked.jobs().run("rare");
		locked.awaitTick("rare");
		assertThat(tasks(locked).getCron().get(0).getLastExecution()).isNotNull();
		assertThat(tasks(locked).getFixedRate()).hasSize(2);
		assertThat(tasks(locked)).usingRecursiveComparison()
			.ignoringCollectionOrder()
			.ignoringFieldsMatchingRegexes(".*scheduledTask")
			.isEqualTo(tasks(plain));
	}

	private static ScheduledTasksDescriptor tasks(Instance instance) {
		return new ScheduledTasksEndpoint(instance.context().getBeansOfType(ScheduledTaskHolder.class).values())
			.scheduledTasks();
	}

	/** Spring would wait for the whole period if a later run were in its queue. */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void shutdownDoesNotWaitForRunsThatAreNotDue(boolean locked) {
		Instance instance = startAwaitingTermination(Hourly.class, new Probe(), "lock.enabled=" + locked);
		instance.awaitTick("first");
		instance.awaitTick("second");
		instance.close();
	}

	/** Each kind of work has an instance of its own, so that it alone holds it up. */
	@Test
	@RealTime
	void shutdownWaitsForEachKindOfWork() throws InterruptedException {
		Map<String, Instance> locked = Map.of("first", startBlocked(Hourly.class, "first"), "second",
				startBlocked(Hourly.class, "second"), "rare", startBlocked(Hourly.class, "rare"), "item",
				startBlocked(Items.class, "item"));
		List<Instance> all = new ArrayList<>(locked.values());
		all.add(startBlocked(Hourly.class, "first", Deployment.WITHOUT_LOCK));
		all.add(startBlocked(Items.class, "item", Deployment.WITHOUT_LOCK));
		List<CompletableFuture<Void>> shutdowns = all.stream()
			.map((instance) -> CompletableFuture.runAsync(instance::close, (task) -> new Thread(task).start()))
			.toList();
		// Version 0.3 gave up after five seconds
		Thread.sleep(5500);
		assertThat(shutdowns).noneMatch(CompletableFuture::isDone);
		all.forEach((instance) -> instance.probe().unblock());
		shutdowns.forEach(CompletableFuture::join);
		assertThat(all).allSatisfy((each) -> assertThat(each.probe().endings().values()).containsOnly("finished"));
		locked.forEach((job, instance) -> this.deployment
			.start(job.equals("item") ? Items.class : Hourly.class, new Probe(), "lock.namespace=" + job)
			.awaitHistory(job, Outcome.SUCCEEDED));
	}

	/**
	 * Starts an instance in which a job hangs: "second" in a run that is caught up, and
	 * "rare" in the run of an operator.
	 */
	private Instance startBlocked(Class<?> jobs, String job, String... properties) {
		String namespace = "lock.namespace=" + job;
		if (job.equals("second")) {
			Instance former = this.deployment.start(jobs, new Probe(), namespace, "test.delay=1d");
			former.jobs().pause(job, null);
			former.close();
		}
		List<String> all = new ArrayList<>(List.of(properties));
		all.add(namespace);
		Instance instance = startAwaitingTermination(jobs, new Probe(job), all.toArray(String[]::new));
		if (job.equals("second")) {
			instance.awaitTick(job);
			instance.jobs().resume(job);
		}
		else if (job.equals("rare")) {
			instance.jobs().run(job);
		}
		instance.probe().await(job, 1);
		return instance;
	}

	/** The library's own limits are short, so that only the scheduler's can count. */
	private Instance startAwaitingTermination(Class<?> jobs, Probe probe, String... properties) {
		List<String> all = new ArrayList<>(List.of(properties));
		all.addAll(List.of("spring.task.scheduling.shutdown.await-termination=true",
				"spring.task.scheduling.shutdown.await-termination-period=1d", "lock.leader.drain-timeout=100ms",
				"spring.lifecycle.timeout-per-shutdown-phase=1s"));
		return this.deployment.start(jobs, probe, all.toArray(String[]::new));
	}

	static class Hourly {

		private final Probe probe;

		Hourly(Probe probe) {
			this.probe = probe;
		}

		@Scheduled(fixedRateString = "1h")
		@DistributedLock("first")
		public void first() {
			this.probe.work("first");
		}

		@Scheduled(fixedRateString = "1h", initialDelayString = "${test.delay:0s}")
		@DistributedLock("second")
		public void second() {
			this.probe.work("second");
		}

		@Scheduled(cron = "0 0 0 29 2 *")
		@DistributedLock("rare")
		public void rare() {
			this.probe.work("rare");
		}

	}

	static class Items {

		private final Probe probe;

		private final Jobs jobs;

		Items(Probe probe, Jobs jobs) {
			this.probe = probe;
			this.jobs = jobs;
		}

		@Scheduled(fixedRateString = "1h")
		public void item() {
			this.jobs.forEach("item", List.of(1), (item) -> this.probe.work("item"));
		}

	}

}
