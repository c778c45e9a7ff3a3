package io.quorumlock.verification.jobs.scheduler;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Mono;

import org.springframework.aop.support.AopUtils;
import org.springframework.context.annotation.Lazy;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.support.CronTrigger;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that each kind of method that Spring can schedule also works with a lock, and
 * then runs once for two instances.
 */
@Tag("gate")
class ScheduledMethodKindsTests {

	private final Deployment deployment = new Deployment();

	@AfterEach
	void stop() {
		this.deployment.close();
	}

	@ParameterizedTest
	@ValueSource(classes = { LazyReport.class, ProxiedReport.class, InheritedReport.class, ReactiveReport.class })
	void methodRunsOnceForAllInstancesAndOnSpringsScheduler(Class<?> type) {
		Instance plain = startReport(type, Deployment.WITHOUT_LOCK);
		Probe.Surroundings expected = plain.probe().await("write", 1).get(0);
		Instance first = startReport(type);
		first.awaitHistory("write", Outcome.SUCCEEDED);
		Instance second = startReport(type);
		second.awaitTick("write");
		assertThat(second.probe().calls("write")).isEmpty();
		second.jobs().run("write");
		second.awaitHistory("write", Outcome.SUCCEEDED, Outcome.SUCCEEDED);
		assertThat(first.probe().await("write", 1)).containsExactly(expected);
		assertThat(second.probe().await("write", 1)).containsExactly(expected);
	}

	private Instance startReport(Class<?> type, String... properties) {
		boolean byInterface = type == ProxiedReport.class;
		Instance instance = this.deployment.start(Setup.BOOT, (context) -> context.registerBean("report", type),
				new Probe(),
				Stream.concat(Stream.of(properties), Stream.of("spring.aop.proxy-target-class=" + !byInterface))
					.toArray(String[]::new));
		assertThat(instance.context().getBeanFactory().containsSingleton("report")).isEqualTo(type != LazyReport.class);
		Object report = instance.context().getBean("report");
		assertThat(AopUtils.isJdkDynamicProxy(report)).isEqualTo(byInterface && properties.length == 0);
		return instance;
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void oneTimeScheduleBesideACronRunsAfterEachStart(boolean locked) {
		for (int start = 0; start < 2; start++) {
			Instance instance = this.deployment.start(WarmUp.class, new Probe(), "lock.enabled=" + locked);
			instance.probe().await("load", 1);
			instance.close();
			assertThat(instance.probe().calls("load")).hasSize(1);
		}
	}

	@Test
	void tasksThatAreRegisteredInCodeRunOnceForEachTick() {
		List<Instance> instances = List.of(startTasks(), startTasks());
		instances.forEach((instance) -> instance.awaitTick("hourly"));
		for (String job : List.of("cron", "trigger", "custom")) {
			int whileStarting = dueTimes(instances, job).size();
			Await.until("it has run again", () -> dueTimes(instances, job), (seen) -> seen.size() > whileStarting);
		}
		instances.forEach(Instance::close);
		assertThat(dueTimes(instances, "hourly")).hasSize(1);
		for (String job : List.of("cron", "trigger", "custom")) {
			assertThat(dueTimes(instances, job)).as(job)
				.doesNotHaveDuplicates()
				.allMatch((due) -> due.toEpochMilli() % 1000 == 0);
		}
		assertThat(instances).flatMap((instance) -> instance.probe().calls("cron"))
			.extracting(Probe.Call::surroundings)
			.containsOnly(startTasks(Deployment.WITHOUT_LOCK).probe().await("hourly", 1).get(0));
	}

	private Instance startTasks(String... properties) {
		Trigger everySecond = (context) -> Instant
			.ofEpochSecond(context.getClock().instant().plusMillis(10).getEpochSecond() + 1);
		return this.deployment.start(Setup.BOOT, (context) -> {
			context.register(Tasks.class);
			context.registerBean(SchedulingConfigurer.class, () -> (registrar) -> {
				Tasks tasks = context.getBean(Tasks.class);
				registrar.addCronTask(tasks::cron, "* * * * * *");
				registrar.addTriggerTask(tasks::trigger, new CronTrigger("* * * * * *"));
				registrar.addTriggerTask(tasks::custom, everySecond);
				registrar.addFixedRateTask(new NamedTask("hourly", tasks::hourly), Duration.ofHours(1));
			});
		}, new Probe(), properties);
	}

	private static List<Instant> dueTimes(List<Instance> instances, String job) {
		return instances.stream().flatMap((each) -> each.probe().calls(job).stream()).map(Probe.Call::dueAt).toList();
	}

	@Test
	void methodWithParametersRunsEverywhereAndSaysSo() throws ClassNotFoundException {
		try (Warnings warnings = new Warnings(
				Class.forName("io.quorumlock.spring.schedule.run.ProgrammaticTaskDetector"))) {
			for (int i = 0; i < 2; i++) {
				this.deployment.start(Setup.BOOT, (context) -> {
					context.register(Tasks.class);
					context.registerBean(SchedulingConfigurer.class, () -> (registrar) -> registrar
						.addFixedRateTask(() -> context.getBean(Tasks.class).forTenant("acme"), Duration.ofMillis(20)));
				}, new Probe()).probe().await("acme", 3);
			}
			assertThat(warnings.messages()).allMatch((line) -> line.contains("forTenant"))
				.as("one warning on each instance")
				.hasSize(2);
		}
	}

	/** A task that {@link Instance#awaitTick} can find. */
	private record NamedTask(String name, Runnable task) implements Runnable {

		@Override
		public void run() {
			this.task.run();
		}

		@Override
		public String toString() {
			return this.name;
		}

	}

	abstract static class AbstractReport {

		private final Probe probe;

		AbstractReport(Probe probe) {
			this.probe = probe;
		}

		@Scheduled(fixedRateString = "1h")
		@DistributedLock("report")
		public void write() {
			this.probe.work("write");
		}

	}

	static class InheritedReport extends AbstractReport {

		InheritedReport(Probe probe) {
			super(probe);
		}

	}

	@Lazy
	static class LazyReport extends AbstractReport {

		LazyReport(Probe probe) {
			super(probe);
		}

	}

	public interface Report {

		void write();

	}

	static class ProxiedReport implements Report {

		private final Probe probe;

		ProxiedReport(Probe probe) {
			this.probe = probe;
		}

		@Override
		@Scheduled(fixedRateString = "1h")
		@DistributedLock("report")
		public void write() {
			this.probe.work("write");
		}

	}

	static class ReactiveReport {

		private final Probe probe;

		ReactiveReport(Probe probe) {
			this.probe = probe;
		}

		@Scheduled(fixedRateString = "1h")
		@DistributedLock("report")
		public Mono<Void> write() {
			return Mono.fromRunnable(() -> this.probe.work("write"));
		}

	}

	static class WarmUp {

		private final Probe probe;

		WarmUp(Probe probe) {
			this.probe = probe;
		}

		@Scheduled(initialDelay = 1)
		@Scheduled(cron = "0 0 0 29 2 *")
		@DistributedLock("cache")
		public void load() {
			this.probe.work("load");
		}

	}

	static class Tasks {

		private final Probe probe;

		Tasks(Probe probe) {
			this.probe = probe;
		}

		@DistributedLock("cron")
		public void cron() {
			this.probe.work("cron");
		}

		@DistributedLock("trigger")
		public void trigger() {
			this.probe.work("trigger");
		}

		@DistributedLock("custom")
		public void custom() {
			this.probe.work("custom");
		}

		@DistributedLock("hourly")
		public void hourly() {
			this.probe.work("hourly");
		}

		@DistributedLock(name = "tenant", key = "#tenant")
		public void forTenant(String tenant) {
			this.probe.work(tenant);
		}

	}

}
