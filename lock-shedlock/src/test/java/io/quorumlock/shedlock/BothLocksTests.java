package io.quorumlock.shedlock;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;

import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.RedisServer;
import net.javacrumbs.shedlock.core.LockProvider;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.Banner;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Two instances with ShedLock alone beside two with {@code lock.shedlock.also}, whose
 * clocks are 50 ms apart, for {@code -Dminutes}.
 */
@Tag("once")
@Tag("slow")
class BothLocksTests {

	private static final long SECONDS = Math.max(4, Long.getLong("minutes", 0) * 30);

	private static final Queue<Long> runs = new ConcurrentLinkedQueue<>();

	private final List<ConfigurableApplicationContext> instances = new ArrayList<>();

	/**
	 * Old instances that are first need their {@code lockAtLeastFor}, as they do among
	 * themselves.
	 */
	@ParameterizedTest
	@CsvSource({ "250, 0s", "-50, 500ms" })
	void shortJobRunsOnceEachTimeItIsDue(int ahead, String atLeast) {
		try (PostgresServer postgres = PostgresServer.start(); RedisServer redis = RedisServer.start()) {
			postgres.execute("create table shedlock (name varchar(64) primary key, lock_until timestamp, locked_at "
					+ "timestamp, locked_by varchar(255))");
			try {
				for (int i = 0; i < 2; i++) {
					start(postgres, 0, "--least=" + atLeast, "--lock.shedlock.also=true", "--lock.nodes=" + redis.uri(),
							"--lock.node-timeout=1s");
					start(postgres, -ahead, "--least=" + atLeast, "--lock.enabled=false");
				}
				long first = second() + 2;
				Await.until("the time is over", Duration.ofSeconds(SECONDS + 20), () -> second() > first + SECONDS);
				List<Long> seen = runs.stream()
					.filter((run) -> run >= first && run < first + SECONDS)
					.sorted()
					.toList();
				System.out.printf("New instances %d ms ahead: %d runs for %d due times%n", ahead, seen.size(), SECONDS);
				assertThat(seen).isEqualTo(LongStream.range(first, first + SECONDS).boxed().toList());
			}
			finally {
				this.instances.forEach(ConfigurableApplicationContext::close);
			}
		}
	}

	private static long second() {
		return Math.floorDiv(System.currentTimeMillis() + 200, 1000);
	}

	/**
	 * The clock of the library cannot be set, so the scheduler of the old instances is
	 * the one that differs.
	 */
	private void start(PostgresServer postgres, int ahead, String... properties) {
		ThreadPoolTaskScheduler scheduler = new ThreadPoolTaskScheduler();
		scheduler.setClock(Clock.offset(Clock.systemUTC(), Duration.ofMillis(ahead)));
		this.instances.add(new SpringApplicationBuilder(SchedulerLockOnceTests.Application.class, EverySecond.class)
			.web(WebApplicationType.NONE)
			.bannerMode(Banner.Mode.OFF)
			.initializers((GenericApplicationContext context) -> {
				context.registerBean(ThreadPoolTaskScheduler.class, () -> scheduler);
				context.registerBean("lockProvider", LockProvider.class,
						() -> new JdbcTemplateLockProvider(postgres.dataSource()));
			})
			.run(properties));
	}

	static class EverySecond {

		@Scheduled(cron = "* * * * * *")
		@SchedulerLock(name = "short", lockAtLeastFor = "${least}")
		public void run() {
			runs.add(second());
		}

	}

}
