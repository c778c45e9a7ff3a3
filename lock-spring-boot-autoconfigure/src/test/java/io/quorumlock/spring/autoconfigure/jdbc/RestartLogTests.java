package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/** What an application with a lock and a role logs while its store is restarted. */
@RealTime
class RestartLogTests {

	private static final String GONE = "' is unavailable";

	private static final String BACK = "Connected to the lock store";

	private final List<ILoggingEvent> log = new CopyOnWriteArrayList<>();

	@Test
	void postgres() throws InterruptedException {
		try (PostgresServer server = PostgresServer.start()) {
			requireQuietRestart(Database.class, "spring.datasource.url=" + server.url(), () -> {
				server.stop();
				server.restart();
			});
		}
	}

	@Test
	@Installed("mariadbd")
	void mariaDb() throws InterruptedException {
		try (InstalledServer server = InstalledServer.mariaDb()) {
			requireQuietRestart(Database.class, "spring.datasource.url=" + server.url("shop"), server::restart);
		}
	}

	@Test
	@Installed("mysqld")
	void mySql() throws InterruptedException {
		try (InstalledServer server = InstalledServer.mySql()) {
			requireQuietRestart(Database.class, "spring.datasource.url=" + server.url("shop"), server::restart);
		}
	}

	@Test
	void redis() throws InterruptedException {
		try (RedisServer server = RedisServer.start()) {
			requireQuietRestart(Redis.class, "lock.nodes=" + server.uri(), server::restart);
		}
	}

	private void requireQuietRestart(Class<?> configuration, String store, Runnable restart)
			throws InterruptedException {
		Logger library = (Logger) LoggerFactory.getLogger("io.quorumlock");
		AppenderBase<ILoggingEvent> recorder = new AppenderBase<>() {

			@Override
			protected void append(ILoggingEvent event) {
				RestartLogTests.this.log.add(event);
			}

		};
		try (ConfigurableApplicationContext application = new SpringApplicationBuilder(configuration)
			.web(WebApplicationType.NONE)
			.properties("spring.application.name=shop", store)
			.run("--logging.level.io.quorumlock=info")) {
			Leadership role = application.getBean(LeaderElection.class).campaign("inbox");
			Await.until("it leads", role::isLeader);
			LockManager locks = application.getBean(LockManager.class);
			try (Lease held = locks.acquire(LeaseRequest.of("report"))) {
				recorder.start();
				library.addAppender(recorder);
				// An idle instance may not notice a short outage
				CompletableFuture<Void> busy = CompletableFuture
					.runAsync(() -> Await.sparinglyUntil("it is connected again", () -> {
						locks.health().toCompletableFuture().join();
						return count(BACK) > 0;
					}));
				restart.run();
				busy.join();
				library.detachAppender(recorder);
				assertThat(this.log).allMatch((line) -> line.getThrowableProxy() == null, "no stack trace");
				assertThat(count(GONE)).isOne();
				assertThat(count(BACK)).isOne();
			}
		}
		finally {
			library.detachAppender(recorder);
		}
	}

	private long count(String words) {
		return this.log.stream().filter((line) -> line.getFormattedMessage().contains(words)).count();
	}

	@ImportAutoConfiguration({ DataSourceAutoConfiguration.class, JdbcLockAutoConfiguration.class,
			LockAutoConfiguration.class })
	static class Database {

	}

	@ImportAutoConfiguration({ RedisLockAutoConfiguration.class, LockAutoConfiguration.class })
	static class Redis {

	}

}
