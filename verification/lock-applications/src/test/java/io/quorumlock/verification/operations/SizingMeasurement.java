package io.quorumlock.verification.operations;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.quorumlock.LockAccess;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.Leadership;
import io.quorumlock.job.JobName;
import io.quorumlock.job.Jobs;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

/**
 * Prints what each kind of call adds to PostgreSQL, for the section on sizing in the
 * manual. One instance with the default settings makes the calls one after the other.
 * Keys are UUIDs, and the transactions write nothing themselves. No checkpoint occurs
 * meanwhile, so the WAL has no images of full pages.
 */
@RealTime
@OpenEnded
class SizingMeasurement {

	/** Few enough for less than a minute, after which the cleanup removes rows. */
	private static final int CALLS = 3000;

	private static final int RUNS = 200;

	private static final List<String> TABLES = List.of("lock_name", "lock_fence", "lock_text");

	private PostgresServer server;

	@BeforeEach
	void startServer() {
		this.server = PostgresServer.start();
		this.server.execute("alter system set checkpoint_timeout = '1h'");
		this.server.execute("alter system set autovacuum = off");
		this.server.execute("select pg_reload_conf()");
	}

	@AfterEach
	void stopServer() {
		this.server.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "lock", "fenced transaction", "fenced reader", "fenced writer" })
	void calls(String kind) {
		try (ConfigurableApplicationContext context = start(Orders.class)) {
			Consumer<String> call = call(kind, context.getBean(Orders.class));
			String known = newKey();
			call.accept(known);
			measure(kind + ", known key", CALLS, () -> Stream.generate(() -> known).limit(CALLS).forEach(call));
			measure(kind + ", new key", CALLS,
					() -> Stream.generate(SizingMeasurement::newKey).limit(CALLS).forEach(call));
		}
	}

	private static Consumer<String> call(String kind, Orders orders) {
		return switch (kind) {
			case "lock" -> orders::plain;
			case "fenced transaction" -> orders::fenced;
			case "fenced reader" -> orders::read;
			default -> orders::write;
		};
	}

	@Test
	void jobRuns() {
		try (ConfigurableApplicationContext context = start(Report.class)) {
			Semaphore runs = context.getBean(Report.class).runs();
			runs.acquireUninterruptibly(20);
			runs.drainPermits();
			measure("job run", RUNS, () -> runs.acquireUninterruptibly(RUNS));
		}
	}

	@Test
	void jobItems() {
		try (ConfigurableApplicationContext context = start(Billing.class)) {
			Runnable round = () -> context.getBean(Jobs.class).runAndWait("billing", Duration.ofMinutes(10));
			measure("job item, new", CALLS, round);
			measure("job item, known", CALLS, round);
		}
	}

	@Test
	void idleMinute() {
		try (ConfigurableApplicationContext context = start(Orders.class)) {
			pause(30);
			measure("idle instance, each minute", 2, () -> pause(120));
			Leadership role = context.getBean(LeaderElection.class).campaign("reports");
			Await.until("the instance leads", role::isLeader);
			measure("idle leader, each minute", 2, () -> pause(120));
		}
	}

	@Test
	void openSnapshot() throws SQLException {
		try (ConfigurableApplicationContext context = start(Orders.class)) {
			Orders orders = context.getBean(Orders.class);
			measureSnapshot("lock", orders::plain);
			measureSnapshot("fenced transaction", orders::fenced);
			measureSnapshot("fenced writer", orders::write);
		}
	}

	private void measureSnapshot(String kind, Consumer<String> call) throws SQLException {
		double usual = millisAfter1000Calls(call);
		try (Connection report = this.server.dataSource().getConnection();
				Statement statement = report.createStatement()) {
			statement.execute("begin isolation level repeatable read; select 1");
			double behindSnapshot = millisAfter1000Calls(call);
			statement.execute("rollback");
			System.out.printf(
					"SIZING %s: %.1f ms, but %.1f ms after 1,000 calls under a snapshot, and %.1f ms after it%n", kind,
					usual, behindSnapshot, medianMillis(call));
		}
	}

	private static double millisAfter1000Calls(Consumer<String> call) {
		Stream.generate(() -> "busy").limit(1000).forEach(call);
		return medianMillis(call);
	}

	private static double medianMillis(Consumer<String> call) {
		double[] millis = new double[51];
		for (int i = 0; i < millis.length; i++) {
			long start = System.nanoTime();
			call.accept("busy");
			millis[i] = (System.nanoTime() - start) / 1e6;
		}
		Arrays.sort(millis);
		return millis[millis.length / 2];
	}

	private void measure(String title, int count, Runnable work) {
		double[] before = totals();
		work.run();
		double[] each = totals();
		Arrays.setAll(each, (i) -> (each[i] - before[i]) / count);
		StringBuilder line = new StringBuilder(
				"SIZING %s: %.0f bytes of WAL, %.1f transaction ids".formatted(title, each[0], each[1]));
		for (int i = 0; i < TABLES.size(); i++) {
			line.append("; %s %.1f rows, %.0f bytes".formatted(TABLES.get(i), each[2 + 2 * i], each[3 + 2 * i]));
		}
		System.out.println(line);
	}

	/** Returns the WAL, the transaction ids, and the rows and bytes of each table. */
	private double[] totals() {
		return Stream
			.concat(Stream.of("pg_current_wal_insert_lsn() - '0/0'", "pg_snapshot_xmax(pg_current_snapshot())"),
					TABLES.stream()
						.flatMap((table) -> Stream.of("count(*) from " + table,
								"pg_total_relation_size('" + table + "')")))
			.mapToDouble((value) -> Double.parseDouble(this.server.query("select " + value).get(0)))
			.toArray();
	}

	private ConfigurableApplicationContext start(Class<?> bean) {
		return new SpringApplicationBuilder(Application.class, bean).web(WebApplicationType.NONE)
			.run("--spring.application.name=shop", "--lock.nodes=datasource", "--lock.wait-time=1m",
					"--spring.datasource.url=" + this.server.url());
	}

	private static String newKey() {
		return UUID.randomUUID().toString();
	}

	private static void pause(int seconds) {
		try {
			TimeUnit.SECONDS.sleep(seconds);
		}
		catch (InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableScheduling
	static class Application {

	}

	static class Orders {

		private final JdbcTemplate jdbc;

		Orders(JdbcTemplate jdbc) {
			this.jdbc = jdbc;
		}

		@DistributedLock(name = "orders", key = "#key")
		public void plain(String key) {
		}

		@DistributedLock(name = "orders", key = "#key")
		@Transactional
		public void fenced(String key) {
			this.jdbc.execute("select 1");
		}

		@DistributedLock(name = "prices", key = "#key", access = LockAccess.SHARED)
		@Transactional
		public void read(String key) {
			this.jdbc.execute("select 1");
		}

		@DistributedLock(name = "prices", key = "#key", access = LockAccess.EXCLUSIVE)
		@Transactional
		public void write(String key) {
			this.jdbc.execute("select 1");
		}

	}

	static class Report {

		private final Semaphore runs = new Semaphore(0);

		@Scheduled(fixedRate = 200)
		@DistributedLock("report")
		public void write() {
			this.runs.release();
		}

		Semaphore runs() {
			return this.runs;
		}

	}

	static class Billing {

		private final List<String> accounts = Stream.generate(SizingMeasurement::newKey).limit(CALLS).toList();

		private final Jobs jobs;

		Billing(Jobs jobs) {
			this.jobs = jobs;
		}

		@Scheduled(cron = "0 0 0 29 2 *")
		@JobName("billing")
		public void billAll() {
			this.jobs.forEach("bill", this.accounts, 1, (account) -> {
			});
		}

	}

}
