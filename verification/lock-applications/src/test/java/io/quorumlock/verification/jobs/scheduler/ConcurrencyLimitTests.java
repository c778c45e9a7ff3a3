package io.quorumlock.verification.jobs.scheduler;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.PeriodicTrigger;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the warning of many jobs on a scheduler without a limit, and its remedy. */
@Tag("gate")
class ConcurrencyLimitTests {

	private static final String PROPERTY = "spring.task.scheduling.simple.concurrency-limit";

	private static final Runnable NOTHING = () -> {
	};

	private final Deployment deployment = new Deployment();

	private final Warnings warnings = new Warnings("io.quorumlock.spring.schedule.run.DynamicJobScheduler");

	@AfterEach
	void stop() {
		this.warnings.close();
		this.deployment.close();
	}

	@Test
	void warnsOnceOfManyJobs() {
		Instance instance = start(Setup.THREAD_PER_RUN);
		schedule(instance, 99);
		schedule(instance, 99);
		assertThat(this.warnings.messages()).isEmpty();
		schedule(instance, 110);
		assertThat(this.warnings.messages()).singleElement().asString().contains(PROPERTY);
	}

	@Test
	void poolOfThreadsIsALimit() {
		schedule(start(Setup.BOOT), 110);
		assertThat(this.warnings.messages()).isEmpty();
	}

	@Test
	@Tag("slow")
	void thousandJobsAllRunWithinTheLimit() {
		Instance instance = start(Setup.VIRTUAL_THREADS, PROPERTY + "=8");
		PeriodicTrigger daily = new PeriodicTrigger(Duration.ofDays(1));
		daily.setFixedRate(true);
		Set<Integer> done = ConcurrentHashMap.newKeySet();
		AtomicInteger running = new AtomicInteger();
		AtomicInteger most = new AtomicInteger();
		try (PostgresDatabase database = PostgresDatabase.create(); HikariDataSource pool = new HikariDataSource()) {
			pool.setDataSource(database.dataSource());
			JdbcTemplate jdbc = new JdbcTemplate(pool);
			IntStream.range(0, 1000).forEach((key) -> instance.jobs().schedule("billing", key, daily, () -> {
				most.accumulateAndGet(running.incrementAndGet(), Math::max);
				jdbc.execute("select pg_sleep(0.03)");
				running.decrementAndGet();
				done.add(key);
			}));
			Await.until("all jobs have run", done::size, (size) -> size == 1000);
			done.clear();
			IntStream.range(0, 1000).forEach((key) -> instance.jobs().run("billing@" + key));
			Await.until("all jobs have run by hand", done::size, (size) -> size == 1000);
		}
		assertThat(most).hasValueLessThanOrEqualTo(8);
		assertThat(this.warnings.messages()).isEmpty();
	}

	private Instance start(Setup setup, String... properties) {
		return this.deployment.start(setup, (context) -> {
		}, new Probe(), properties);
	}

	private static void schedule(Instance instance, int jobs) {
		IntStream.range(0, jobs)
			.forEach((key) -> instance.jobs().schedule("billing", key, new CronTrigger("0 0 1 29 2 *"), NOTHING));
	}

}
