package io.quorumlock.verification.jobs.scheduler;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.PeriodicTrigger;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests what extra runs get from a decorator that copies a tenant and makes a span. */
@Tag("gate")
class DynamicJobContextTests {

	private static final String SELDOM = "0 0 1 29 2 *";

	private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

	private final AtomicInteger spans = new AtomicInteger();

	private final AtomicInteger endedSpans = new AtomicInteger();

	private final List<String> runs = new CopyOnWriteArrayList<>();

	private final Deployment deployment = new Deployment();

	static List<Setup> setups() {
		return List.of(Setup.BOOT, Setup.VIRTUAL_THREADS);
	}

	@AfterEach
	void stop() {
		this.deployment.close();
	}

	@ParameterizedTest
	@MethodSource("setups")
	void runByHandHasTheTenantOfItsJobAndOneSpan(Setup setup) {
		Instance instance = start(setup);
		schedule(instance, "acme", new CronTrigger(SELDOM));
		schedule(instance, "globex", new CronTrigger(SELDOM));
		instance.jobs().run("billing@acme");
		awaitSpans(1);
		as("operator", () -> instance.jobs().run("billing@globex"));
		awaitSpans(2);
		assertThat(this.runs).containsExactly("acme", "globex");
		instance.probe().awaitHandledError("billing");
	}

	@ParameterizedTest
	@MethodSource("setups")
	@Tag("slow")
	void eachInstanceUsesTheContextOfItsOwnCall(Setup setup) {
		Instance first = start(setup);
		Instance second = start(setup);
		as("first", () -> first.jobs().schedule("billing", new CronTrigger(SELDOM), this::work));
		as("second", () -> second.jobs().schedule("billing", new CronTrigger(SELDOM), this::work));
		as("operator", () -> second.jobs().run("billing"));
		awaitSpans(1);
		assertThat(this.runs).containsExactly("second");
	}

	@ParameterizedTest
	@MethodSource("setups")
	@Tag("slow")
	void runThatIsCaughtUpHasTheTenantOfItsJobAndOneSpan(Setup setup) {
		Instance other = start(setup);
		PeriodicTrigger late = hourly();
		late.setInitialDelay(Duration.ofDays(1));
		as("other", () -> other.jobs().schedule("billing", "acme", late, this::work));
		other.jobs().pause("billing@acme", null);
		Instance instance = start(setup);
		schedule(instance, "acme", hourly());
		// Spring's own call finds the job paused
		awaitSpans(1);
		assertThat(this.runs).isEmpty();
		as("operator", () -> other.jobs().resume("billing@acme"));
		awaitSpans(2);
		assertThat(this.runs).containsExactly("acme");
		instance.jobs().run("billing@acme");
		Await.until("the job has run again", () -> this.runs.size() == 2);
		assertThat(this.runs).containsOnly("acme");
	}

	@ParameterizedTest
	@MethodSource("setups")
	void annotatedJobHasOneSpanAndNobodysTenant(Setup setup) {
		Instance instance = start(setup);
		schedule(instance, "acme", new CronTrigger(SELDOM));
		instance.jobs().run("billing@acme");
		awaitSpans(1);
		as("operator", () -> instance.jobs().run("report"));
		awaitSpans(2);
		assertThat(this.runs).containsExactly("acme", null);
	}

	private static PeriodicTrigger hourly() {
		PeriodicTrigger trigger = new PeriodicTrigger(Duration.ofHours(1));
		trigger.setFixedRate(true);
		return trigger;
	}

	private Instance start(Setup setup) {
		Instance instance = this.deployment.start(setup,
				(context) -> context.registerBean(Report.class, () -> new Report(this::work)), new Probe());
		if (instance.context().getBean(TaskScheduler.class) instanceof ThreadPoolTaskScheduler pool) {
			pool.setTaskDecorator(this::decorate);
		}
		else {
			instance.context().getBean(SimpleAsyncTaskScheduler.class).setTaskDecorator(this::decorate);
		}
		return instance;
	}

	private void schedule(Instance instance, String key, Trigger trigger) {
		as(key, () -> instance.jobs().schedule("billing", key, trigger, () -> {
			work();
			throw new IllegalStateException("billing");
		}));
	}

	private void work() {
		this.runs.add(TENANT.get());
	}

	private void awaitSpans(int count) {
		Await.until(count + " spans have ended", () -> this.endedSpans.get() >= count);
		assertThat(this.spans).hasValue(count);
	}

	private Runnable decorate(Runnable task) {
		String captured = TENANT.get();
		return () -> {
			this.spans.incrementAndGet();
			as(captured, task);
			this.endedSpans.incrementAndGet();
		};
	}

	private static void as(String tenant, Runnable action) {
		TENANT.set(tenant);
		try {
			action.run();
		}
		finally {
			TENANT.remove();
		}
	}

	static class Report {

		private final Runnable work;

		Report(Runnable work) {
			this.work = work;
		}

		@Scheduled(cron = SELDOM)
		@DistributedLock("report")
		public void write() {
			this.work.run();
		}

	}

}
