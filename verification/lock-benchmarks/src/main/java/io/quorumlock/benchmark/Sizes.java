package io.quorumlock.benchmark;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.redis.RedisLocks;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.RedisServer;

import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/**
 * What one lock costs in each store while many names are held, and after a million were
 * used once.
 */
final class Sizes {

	private static final int AT_A_TIME = 200;

	private static final int ROUNDS = 5;

	private static final int CALLS = 400;

	/** A name is kept for a minute, and each minute an instance removes such names. */
	private static final Duration TIDY = Duration.ofSeconds(130);

	private final String store;

	private final QuorumLockManager locks;

	private final LongSupplier rows;

	private final Map<String, Map<String, List<Double>>> table = new LinkedHashMap<>();

	private long names;

	private long heapBefore;

	private Sizes(String store, QuorumLockManager locks, LongSupplier rows) {
		this.store = store;
		this.locks = locks;
		this.rows = rows;
	}

	static void run(Report report) throws InterruptedException {
		report.fact("rounds",
				ROUNDS + " of " + CALLS + " calls of one thread, each for a new name, on the loopback interface");
		report.fact("used once", "as fast as the store can, so that all are there at the same time");
		report.fact("heap", "of the instance, beyond what it had without any name; H2 has its tables there");
		report.fact("free names",
				"a database removes them each minute; Redis does while new ones come, so an idle one keeps them");
		try (PostgresServer postgres = PostgresServer.start()) {
			on("PostgreSQL", postgres.url()).measure(report);
		}
		try (InstalledServer mariaDb = InstalledServer.mariaDb()) {
			on("MariaDB", mariaDb.url()).measure(report);
		}
		try (RedisServer redis = RedisServer.start()) {
			redis.letVote();
			new Sizes("Redis", RedisLocks.connect(redis.uri()),
					() -> Long.parseLong(redis.execute("HLEN lock:{0}:v1").replaceAll("\\D", "")))
				.measure(report);
		}
		on("H2", "jdbc:h2:mem:sizes").measure(report);
	}

	private void measure(Report report) throws InterruptedException {
		try (this.locks) {
			holdMany();
			use(1_000_000);
			Thread.sleep(TIDY.toMillis());
			look(TIDY.toSeconds() + " s later");
			use(50_000);
		}
		report.table(this.store, this.table);
	}

	private static Sizes on(String store, String url) {
		DataSource database = new DriverManagerDataSource(url);
		return new Sizes(store, JdbcLocks.connect("benchmark", database), () -> Objects
			.requireNonNull(new JdbcTemplate(database).queryForObject("select count(*) from lock_name", Long.class)));
	}

	private void holdMany() throws InterruptedException {
		for (int i = 0; i < 4 * ROUNDS; i++) {
			micros();
		}
		this.heapBefore = heap();
		look("none held");
		Deque<List<Lease>> held = new ArrayDeque<>();
		for (int size : List.of(1000, 10_000, 100_000)) {
			while (held.size() * AT_A_TIME < size) {
				held.add(acquire());
			}
			look(String.format(Locale.ROOT, "%,d held", size));
		}
		while (!held.isEmpty()) {
			release(held.remove());
		}
	}

	private void use(int count) throws InterruptedException {
		long begun = System.nanoTime();
		for (int used = 0; used < count; used += AT_A_TIME) {
			release(acquire());
		}
		look(String.format(Locale.ROOT, "%,d used once in %d s", count,
				TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - begun)));
	}

	private List<Lease> acquire() {
		List<CompletableFuture<Lease>> asked = Stream
			.generate(() -> this.locks.acquireAsync(next()).toCompletableFuture())
			.limit(AT_A_TIME)
			.toList();
		return asked.stream().map(CompletableFuture::join).toList();
	}

	private static void release(List<Lease> leases) {
		List<CompletionStage<Void>> released = leases.stream().map(Lease::release).toList();
		released.forEach((each) -> each.toCompletableFuture().join());
	}

	private LeaseRequest next() {
		return LeaseRequest.of("orders", Long.toString(this.names++)).withWaitTime(Duration.ofMinutes(1));
	}

	private void look(String situation) throws InterruptedException {
		Map<String, List<Double>> row = new LinkedHashMap<>();
		List<Double> times = new ArrayList<>();
		row.put("one lock [µs]", times);
		row.put("heap [MB]", List.of(Math.max(0, heap() - this.heapBefore) / 1e6));
		row.put("rows or fields", List.of((double) this.rows.getAsLong()));
		for (int i = 0; i < ROUNDS; i++) {
			times.add(micros());
		}
		this.table.put(situation, row);
	}

	private double micros() throws InterruptedException {
		long begun = System.nanoTime();
		for (int i = 0; i < CALLS; i++) {
			this.locks.execute(next(), Lease::fencingToken);
		}
		return (System.nanoTime() - begun) / 1e3 / CALLS;
	}

	private static long heap() {
		System.gc();
		return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
	}

}
