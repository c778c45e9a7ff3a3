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

	static final String METHOD = """
			These tables show how the time for one lock and the memory of an instance grow with the number of
			locks. Each table follows one instance of Quorum Lock through these steps:

			- The instance holds no lock, and then more and more locks at the same time.
			- It releases them, and then acquires and releases a million other names as fast as the store allows,
			  so that as many as possible are in the store at the same time.
			- It stays idle, so that the entries of free locks can be removed.
			- It uses 50,000 further names.

			The columns mean:

			- **Time for one lock** is how long one thread needs to acquire and release a lock with a new name, on
			  the loopback interface. It is the median of the rounds, with the smallest and the largest value in
			  brackets.
			- **Additional heap** is what the process uses beyond what it used before it held any lock. H2 keeps
			  its tables in that heap.
			- **Entries in the store** are the rows of the table `lock_name`, or the fields of the hash in Redis.
			  A free lock keeps its entry for at least a minute, so the names that the measurement itself has used
			  count too.

			On a database, the instance begins to remove old entries once a minute. With a million entries, that
			work can outlast the idle time, and locks are slower until it has ended. Redis removes old entries while
			it grants new names, so an idle Redis keeps them. The calls after the idle time do that work, and are
			slower.
			""";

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
		report.fact("Rounds", ROUNDS + " of " + CALLS + " calls in each situation");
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
		report.table(this.store, "", "Situation", this.table);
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
		look("No lock is held");
		Deque<List<Lease>> held = new ArrayDeque<>();
		for (int size : List.of(1000, 10_000, 100_000)) {
			while (held.size() * AT_A_TIME < size) {
				held.add(acquire());
			}
			look(String.format(Locale.ROOT, "%,d locks are held", size));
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
		look(String.format(Locale.ROOT, "%,d names were used once, within %d s", count,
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
		row.put("Time for one lock [µs]", times);
		row.put("Additional heap [MB]", List.of(Math.max(0, heap() - this.heapBefore) / 1e6));
		row.put("Entries in the store", List.of((double) this.rows.getAsLong()));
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
