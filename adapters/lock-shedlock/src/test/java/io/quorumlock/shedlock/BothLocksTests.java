package io.quorumlock.shedlock;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import io.quorumlock.job.ScheduledRun;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.Scenario;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two instances with ShedLock alone beside two with {@code lock.shedlock.also}, whose
 * clocks differ, for {@code -Dminutes}.
 */
@RealTime
@OpenEnded
class BothLocksTests {

	/** How many scheduled times in a row must have had exactly one run. */
	private static final int IN_A_ROW = 4;

	private static final long SECONDS = Long.getLong("minutes", 0) * 30;

	/**
	 * ShedLock's lock is kept for half a second, and a clock may be 50 ms ahead. ShedLock
	 * cannot hold back an instance that a stall of the machine makes later than that.
	 */
	private static final Duration PROTECTED_FOR = Duration.ofMillis(400);

	private final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();

	private final List<ConfigurableApplicationContext> instances = new ArrayList<>();

	/**
	 * Old instances that are first need their {@code lockAtLeastFor}, as they do among
	 * themselves.
	 */
	@ParameterizedTest
	@CsvSource({ "250, 0", "-50, 500" })
	void shortJobRunsOnceEachTimeItIsDue(int ahead, int atLeast) {
		try (PostgresDatabase postgres = PostgresDatabase.create(); RedisServer redis = RedisServer.shared()) {
			postgres.execute("create table shedlock (name varchar(64) primary key, lock_until timestamp, locked_at "
					+ "timestamp, locked_by varchar(255))");
			try {
				for (int i = 0; i < 2; i++) {
					start(postgres, 0, true, "--least=" + atLeast + "ms", "--lock.shedlock.also=true",
							"--lock.nodes=" + redis.uri());
					start(postgres, -ahead, false, "--least=" + atLeast + "ms", "--lock.enabled=false");
				}
				judgeRuns(atLeast > 0);
			}
			finally {
				this.instances.forEach(ConfigurableApplicationContext::close);
			}
		}
	}

	private void judgeRuns(boolean oldInstancesKeepTheLock) {
		Instant first = Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
		for (int i = 0; i < SECONDS; i++) {
			countRuns(first.plusSeconds(i), oldInstancesKeepTheLock);
		}
		AtomicLong next = new AtomicLong(SECONDS);
		Scenario
			.repeatUntil(IN_A_ROW + " scheduled times in a row have one run each", () -> IntStream.range(0, IN_A_ROW)
				.allMatch((i) -> countRuns(first.plusSeconds(next.getAndIncrement()), oldInstancesKeepTheLock) == 1));
	}

	/**
	 * Counts the runs of a scheduled time, and asserts that none was repeated in time.
	 */
	private int countRuns(Instant due, boolean oldInstancesKeepTheLock) {
		Await.until("a later run has begun", () -> this.calls.stream().anyMatch((call) -> call.due().isAfter(due)));
		List<Call> runs = this.calls.stream().filter((call) -> call.due().equals(due)).toList();
		if (!runs.isEmpty() && (oldInstancesKeepTheLock || runs.get(0).onNewInstance())) {
			assertThat(runs.stream().skip(1)).as("runs that repeat %s", runs.get(0))
				.allMatch((call) -> call.began().isAfter(due.plus(PROTECTED_FOR)));
		}
		return runs.size();
	}

	/**
	 * The clock of the library cannot be set, so the scheduler of the old instances is
	 * the one that differs.
	 */
	private void start(PostgresDatabase postgres, int ahead, boolean isNew, String... arguments) {
		NotingScheduler scheduler = new NotingScheduler();
		scheduler.setClock(Clock.offset(Clock.systemUTC(), Duration.ofMillis(ahead)));
		Runnable job = () -> this.calls
			.add(new Call(isNew ? ScheduledRun.current().dueAt() : scheduler.due, Instant.now(), isNew));
		this.instances
			.add(new SpringApplicationBuilder(SchedulerLockOnceTests.Application.class).web(WebApplicationType.NONE)
				.bannerMode(Banner.Mode.OFF)
				.properties(TestTimeouts.properties())
				.initializers((GenericApplicationContext context) -> {
					context.registerBean(ThreadPoolTaskScheduler.class, () -> scheduler);
					context.registerBean(EverySecond.class, () -> new EverySecond(job));
					context.registerBean("lockProvider", LockProvider.class,
							() -> new JdbcTemplateLockProvider(postgres.dataSource()));
				})
				.run(arguments));
	}

	private record Call(Instant due, Instant began, boolean onNewInstance) {
	}

	/** Knows the scheduled time of its one task, which an old instance is not told. */
	@SuppressWarnings("serial")
	private static final class NotingScheduler extends ThreadPoolTaskScheduler {

		private volatile Instant due = Instant.EPOCH;

		@Override
		public ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
			return super.schedule(task, (context) -> {
				this.due = trigger.nextExecution(context);
				return this.due;
			});
		}

	}

	static class EverySecond {

		private final Runnable job;

		EverySecond(Runnable job) {
			this.job = job;
		}

		@Scheduled(cron = "* * * * * *")
		@SchedulerLock(name = "short", lockAtLeastFor = "${least}")
		public void run() {
			this.job.run();
		}

	}

}
