package com.example.migrating.rollout;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.schedule.run.JobCoordinator;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.EnableScheduling;

/**
 * Two instances of an application on one database, which a test replaces one at a time.
 * The test sets the clock and fires the schedules, so the speed of the machine decides
 * nothing.
 */
@RealTime
final class Rollout implements AutoCloseable {

	/**
	 * How long a new job gets to catch up a run. A slow machine can only hide a fault.
	 */
	private static final Duration CATCH_UP = Duration.ofSeconds(1);

	/** The parts of Spring Boot that the applications have. */
	private static final String SPRING_BOOT = ".*\\.(Aop|DataSource|DataSourceTransactionManager|Transaction"
			+ "|PropertyPlaceholder|ConfigurationProperties)AutoConfiguration";

	final PostgresDatabase database = PostgresDatabase.create();

	final JumpingClock clock = new JumpingClock();

	final Work work = new Work(this.clock);

	private final List<Instance> instances = new ArrayList<>();

	private final BiConsumer<Stage, SpringApplicationBuilder> application;

	private Instant scheduledTime = Instant.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(3));

	private int days;

	/**
	 * Creates a rollout without instances.
	 * @param application adds the beans and the properties of a stage to an application
	 */
	Rollout(BiConsumer<Stage, SpringApplicationBuilder> application) {
		this.application = application;
		this.clock.jumpTo(this.scheduledTime.plus(Duration.ofHours(9)));
	}

	/** Replaces the instances that are of another stage, one after the other. */
	Rollout deploy(Stage... stages) throws InterruptedException {
		for (int i = 0; i < stages.length; i++) {
			if (i == this.instances.size()) {
				this.instances.add(start(stages[i]));
			}
			else if (this.instances.get(i).stage() != stages[i]) {
				this.instances.set(i, start(stages[i])).context().close();
			}
		}
		return this;
	}

	ConfigurableApplicationContext instance(int index) {
		return this.instances.get(index).context();
	}

	private Instance start(Stage stage) throws InterruptedException {
		SpringApplicationBuilder builder = new SpringApplicationBuilder(Application.class).web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.properties(TestTimeouts.properties())
			.properties("spring.datasource.url=" + this.database.url(), "spring.datasource.hikari.minimum-idle=1",
					"lock.confirm-release=true")
			.initializers((GenericApplicationContext context) -> {
				context.registerBean(Work.class, () -> this.work);
				context.registerBean(ManualScheduler.class, () -> {
					ManualScheduler scheduler = new ManualScheduler();
					scheduler.setClock(this.clock);
					return scheduler;
				});
			});
		this.application.accept(stage, builder);
		Instance instance = new Instance(stage, builder.run("--spring.autoconfigure.exclude=" + excluded(stage)));
		if (stage != Stage.OLD) {
			// Waits until the instance has connected to its store
			instance.context().getBean(LockManager.class).acquire(LeaseRequest.of("ready")).close();
		}
		if (instance.hasJob()) {
			Thread.sleep(CATCH_UP.toMillis());
		}
		return instance;
	}

	/** An old instance has nothing of this library. */
	private static String excluded(Stage stage) {
		return ImportCandidates.load(AutoConfiguration.class, null)
			.getCandidates()
			.stream()
			.filter((name) -> name.startsWith("io.quorumlock.") ? stage == Stage.OLD : !name.matches(SPRING_BOOT))
			.collect(Collectors.joining(","));
	}

	/**
	 * Lets four days pass. Each instance is first on two of them: once with a run that
	 * has ended when the other instance's call comes, and once with a run that has not.
	 */
	Rollout runDays() {
		for (int first = 0; first < 2; first++) {
			runDay(this.instances.get(first), this.instances.get(1 - first), false);
			runDay(this.instances.get(first), this.instances.get(1 - first), true);
		}
		return this;
	}

	private void runDay(Instance first, Instance second, boolean isLong) {
		CompletableFuture<Void> end = isLong ? new CompletableFuture<>() : CompletableFuture.completedFuture(null);
		this.work.lastUntil(end);
		this.days++;
		this.scheduledTime = this.scheduledTime.plus(Duration.ofDays(1));
		this.clock.jumpTo(this.scheduledTime);
		try {
			CompletableFuture<Void> early = first.tick();
			Await.until("the first call has decided", () -> early.isDone() || (isLong && this.work.isRunning()));
			CompletableFuture<Void> late = second.tick();
			// The second call is the long run if the first call was skipped
			Await.until("the second call has decided", () -> late.isDone() || (isLong && early.isDone()));
			end.complete(null);
			CompletableFuture.allOf(early, late).join();
		}
		finally {
			end.complete(null);
		}
		if (this.instances.stream().anyMatch((each) -> each.stage() == Stage.NEW && each.hasJob())) {
			// The library's own poll may have had the lock, and then catches up the run
			Await.until("the job has run", this.work::hasBegunToday);
		}
		Await.until("the run has ended", () -> !this.work.isRunning());
		// Deployments happen at noon, when the lockAtLeastFor of the night is over
		this.clock.jumpTo(this.scheduledTime.plus(Duration.ofHours(9)));
	}

	Work.Counts counts() {
		return this.work.counts(this.days);
	}

	@Override
	public void close() {
		this.instances.forEach((instance) -> instance.context().close());
		this.database.close();
	}

	private record Instance(Stage stage, ConfigurableApplicationContext context) {

		CompletableFuture<Void> tick() {
			return CompletableFuture.runAsync(this.context.getBean(ManualScheduler.class)::tick,
					(task) -> new Thread(task, "tick-of-" + this.stage).start());
		}

		boolean hasJob() {
			return this.context.getBeanProvider(JobCoordinator.class)
				.stream()
				.anyMatch((jobs) -> !jobs.status().isEmpty());
		}

	}

	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

	}

}
