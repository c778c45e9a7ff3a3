package com.example.remedies;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskExecutionAutoConfiguration;
import org.springframework.boot.autoconfigure.task.TaskSchedulingAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests which settings let locked work finish if it needs longer than the five seconds
 * for which the lock manager waits at a shutdown.
 */
@RealTime
@ExtendWith(OutputCaptureExtension.class)
class AwaitedShutdownTests {

	private static final long LONGER_THAN_THE_LOCK_MANAGER_WAITS = 7000;

	private static final String WARNING = "when the lock manager was closed";

	@ParameterizedTest
	@CsvSource({ "execution, false", "execution, true", "scheduling, false", "scheduling, true" })
	void workFinishesWithTheFlagAndThePeriod(String group, boolean virtual, CapturedOutput log) {
		assertThat(finishes(group, virtual, true, "await-termination=true",
				"await-termination-period=" + TestTimeouts.LIMIT))
			.isTrue();
		assertThat(log).doesNotContain(WARNING);
	}

	@ParameterizedTest
	@CsvSource({ "execution, false", "scheduling, true" })
	void workBreaksWithTheFlagAlone(String group, boolean virtual, CapturedOutput log) {
		assertThat(finishes(group, virtual, false, "await-termination=true")).isFalse();
		assertThat(log).contains(WARNING, "'spring.task." + group + ".shutdown'", "'await-termination-period'");
	}

	@ParameterizedTest
	@CsvSource({ "execution, false", "scheduling, true" })
	void byDefaultWorkFinishesOnlyOnPlatformThreads(String group, boolean virtual) {
		boolean isAwaited = !virtual;
		assertThat(finishes(group, virtual, isAwaited)).isEqualTo(isAwaited);
	}

	/**
	 * Closes an application during its work, and returns whether the work could still
	 * write to the database. Work that should not be awaited goes on after the shutdown.
	 */
	private boolean finishes(String group, boolean virtual, boolean isAwaited, String... settings) {
		List<String> properties = new ArrayList<>(List.of("spring.threads.virtual.enabled=" + virtual,
				"spring.lifecycle.timeout-per-shutdown-phase=" + TestTimeouts.LIMIT));
		for (String setting : settings) {
			properties.add("spring.task." + group + ".shutdown." + setting);
		}
		Class<?> bean = group.equals("execution") ? Task.class : Job.class;
		try (PostgresDatabase database = PostgresDatabase.create()) {
			database.execute("create table report (id int)");
			Instances.on(database.url())
				.withConfiguration(AutoConfigurations.of(LifecycleAutoConfiguration.class,
						TaskExecutionAutoConfiguration.class, TaskSchedulingAutoConfiguration.class))
				.withUserConfiguration(Executors.class, Work.class, bean)
				.withPropertyValues(properties.toArray(String[]::new))
				.run((context) -> {
					Work work = context.getBean(Work.class);
					context.getBeanProvider(Task.class).ifAvailable(Task::run);
					work.begun.join();
					Thread closing = new Thread(context.getSourceApplicationContext()::close);
					closing.start();
					closing.join(isAwaited ? LONGER_THAN_THE_LOCK_MANAGER_WAITS : 0);
					work.mayGoOn.complete(null);
					work.ended.join();
					closing.join();
				});
			return !database.query("select id from report").isEmpty();
		}
	}

	@EnableAsync
	@EnableScheduling
	static class Executors {

	}

	static class Work {

		final CompletableFuture<Void> begun = new CompletableFuture<>();

		final CompletableFuture<Void> mayGoOn = new CompletableFuture<>();

		final CompletableFuture<Void> ended = new CompletableFuture<>();

		private final JdbcTemplate jdbc;

		Work(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		void run() {
			this.begun.complete(null);
			this.mayGoOn.join();
			try {
				this.jdbc.update("insert into report values (1)");
			}
			finally {
				this.ended.complete(null);
			}
		}

	}

	static class Task {

		private final Work work;

		Task(Work work) {
			this.work = work;
		}

		@Async
		@DistributedLock("report")
		public void run() {
			this.work.run();
		}

	}

	static class Job {

		private final Work work;

		Job(Work work) {
			this.work = work;
		}

		@Scheduled(cron = "* * * * * *")
		@DistributedLock("report")
		public void run() {
			this.work.run();
		}

	}

}
