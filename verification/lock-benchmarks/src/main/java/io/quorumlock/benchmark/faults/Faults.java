package io.quorumlock.benchmark.faults;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.etcd.jetcd.Client;
import io.quorumlock.benchmark.Report;
import io.quorumlock.benchmark.Versions;
import io.quorumlock.benchmark.contestant.Contestant;
import io.quorumlock.benchmark.contestant.Field;
import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.overload.Overloads;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.Programs;
import io.quorumlock.testkit.RedisServer;
import org.slf4j.LoggerFactory;
import org.springframework.util.Assert;

/** Runs each fault, and writes the page. */
public final class Faults {

	/** The description of the method, for the top of the page. */
	public static final String METHOD = """
			Nine faults strike Quorum Lock and other locks in the same way. Each library locks five bank accounts,
			and this happens to each account:

			1. A *holder* acquires the lock and reads the balance.
			2. The fault strikes.
			3. A *rival* in another process asks for the same lock. Once it has the lock, it makes a deposit and
			   keeps the lock.
			4. 47 s after the fault, the holder writes its own deposit, even if it has been warned that its lock
			   is lost.

			All libraries run at the same time on the same servers, which wait for their disk. The balances are in
			a PostgreSQL server of their own. A lock alone cannot protect them from a holder that has lost it.
			That takes fencing, and the rows differ in how they use it:

			- Quorum Lock fences its transactions, unless the row says otherwise. That locks a database row, so
			  the rival waits for the holder's open transaction, as it would with `select … for update` under any
			  library.
			- With `RFencedLock`, and in the rows that say "checked in SQL", the application's own statements
			  check the fencing token. The database then refuses the holder's write, and the rival does not wait.
			- All other rows have no fencing. An advisory lock would protect more if it were taken on the
			  connection of the transaction.

			ShedLock is meant for scheduled tasks, and its keep-alive reports a failure only to the log. `SET NX`
			is a Redis key that never expires. `SET NX PX` is a key that is never renewed, so it expires under
			each fault, even a harmless one. The rows "etcd lease" use etcd's own lock.

			The table of each fault has the following columns. A time that is measured for each account is the
			median of the five, with the smallest and the largest value in brackets.

			- **Lost updates** are committed deposits that the balance lacks, out of all committed deposits. A
			  deposit that was refused counts as neither.
			- **Two holders at once** is how long the rival had the lock while the holder was running without a
			  warning.
			- **Holder warned after** is the time from the fault until the holder's check of its lock, or its
			  release, first failed. "Never" is harmless if the holder kept its lock or was dead.
			- **Rival's delay** is the time from the end of the holder's work until the rival had the lock. If the
			  holder was killed or never got the lock, it counts from the fault. With `>`, the rival was still
			  waiting when the test ended.
			- **Longest time without new locks** comes from another thread, which takes a lock with a new name ten
			  times a second, from before the holders ask until the test ends. **New locks granted** is how many
			  it got.
			- **Rival committed after** is the time from the fault until the rival's deposit was committed.

			The sections on a slow store and on bursts have a method of their own. To measure only them, use
			`-Dworkloads=overload`.
			""";

	/** The default of most contestants, and the least that ShedLock keeps alive. */
	private static final Duration LEASE = Duration.ofSeconds(30);

	private static final long SEED = 38;

	private static final String SUMMARY = """
			This table adds up the faults below. "Without a warning" counts the lost updates whose holder had not
			been warned before it wrote, so that even a careful application would have lost them. A dash means
			that the fault does not apply to the store.
			""";

	private static final String LAG = """
			In this run, Quorum Lock on Redis granted no new lock for %s s, and its rivals had their locks %s s
			after the failover.
			""";

	private static final String SECOND_METHOD = """
			The faults and the method are the same as above, for a single MongoDB server and one member of etcd.
			Both libraries on MongoDB wait for the journal. There is no replica, so the fault "Lagging replica"
			does not apply. Two faults run at the same time, each on servers of its own.
			""";

	/** How many faults the second field faces at once. Each needs most of a core. */
	private static final int AT_ONCE = 2;

	private Faults() {
	}

	/**
	 * Takes about 25 minutes, which include {@link Overloads}. For MongoDB and etcd, it
	 * takes about six minutes, and does not include them.
	 */
	public static void run(Field field, Report report) throws Exception {
		boolean isFirst = field == Field.REDIS_AND_DATABASES;
		List<String> missing = Stream
			.concat(Stream.of("etcd", "faketime", "cc"),
					isFirst ? Stream.of("mariadbd", "pg_dump", "redis-cli") : Stream.of("mongod"))
			.filter((name) -> Programs.find(name).isEmpty())
			.toList();
		Assert.state(missing.isEmpty(), () -> "Install these programs first: " + missing);
		if (isFirst) {
			addVersions(report);
		}
		report.fact("Lease time", LEASE.toSeconds() + " s");
		report.fact("Seed of the random delays", Long.toString(SEED));
		Map<Fault, List<Outcome>> outcomes = play(field.contestants(), isFirst ? 1 : AT_ONCE);
		List<String> columns = Stream
			.concat(Stream.of("Library", "All faults", "Without a warning"),
					outcomes.keySet().stream().map((fault) -> fault.title))
			.toList();
		String introduction = isFirst ? ""
				: "\n## " + Field.TITLE + "\n\n" + SECOND_METHOD + Versions.ofSecondField("faults");
		report.add(introduction + field.heading("Lost updates", stores(field.contestants()))
				+ (isFirst ? "\n" + SUMMARY : "") + Report.table(columns,
						field.contestants().stream().map((contestant) -> summary(contestant, outcomes.values()))));
		outcomes.forEach((fault, rows) -> report.add(section(field, fault, rows)));
		if (isFirst) {
			Overloads.run(field, report);
		}
	}

	/** Returns the heading, the explanation and the table of one fault. */
	static String section(Field field, Fault fault, List<Outcome> rows) {
		String lag = rows.stream()
			.filter((row) -> fault == Fault.FAILOVER && row.contestant() == Contestant.QUORUM_LOCK_REDIS)
			.map((row) -> LAG.formatted(Outcome.seconds(row.longestGap()), Outcome.seconds(row.medianVacancy())))
			.collect(Collectors.joining());
		return field.heading(fault.title, stores(rows.stream().map(Outcome::contestant).toList())) + "\n"
				+ fault.description(field) + lag + Report.table(Outcome.COLUMNS, rows.stream().map(Outcome::cells));
	}

	private static List<String> stores(List<Contestant> contestants) {
		return contestants.stream().map(Contestant::store).sorted().map(Contestant.Store::title).distinct().toList();
	}

	private static void addVersions(Report report) throws IOException {
		report.fact("Clients", Library.versions() + ", " + Library.version(Client.class));
		try (PostgresServer postgres = PostgresServer.start(); RedisServer redis = RedisServer.start()) {
			report.fact("Servers", "Redis " + redis.info().get("redis_version") + ", PostgreSQL "
					+ postgres.query("show server_version").get(0) + ", one member of etcd");
		}
	}

	private static Map<Fault, List<Outcome>> play(List<Contestant> contestants, int atOnce) throws Exception {
		ExecutorService threads = Executors.newFixedThreadPool(atOnce);
		try {
			Map<Fault, Future<List<Outcome>>> trials = new EnumMap<>(Fault.class);
			String selection = System.getProperty("fault", "");
			for (Fault fault : Fault.values()) {
				if ((selection.isEmpty() || fault.name().matches(selection))
						&& contestants.stream().anyMatch(fault::appliesTo)) {
					trials.put(fault, threads.submit(() -> play(fault, contestants)));
				}
			}
			Map<Fault, List<Outcome>> outcomes = new EnumMap<>(Fault.class);
			for (Map.Entry<Fault, Future<List<Outcome>>> trial : trials.entrySet()) {
				outcomes.put(trial.getKey(), trial.getValue().get());
			}
			return outcomes;
		}
		finally {
			threads.shutdownNow();
		}
	}

	private static List<Outcome> play(Fault fault, List<Contestant> contestants) throws Exception {
		LoggerFactory.getLogger(Report.class).info("{} …", fault.title);
		try (PostgresServer money = PostgresServer.start()) {
			return new Trial(fault, contestants, LEASE, Duration.ofSeconds(10)).run(money, SEED);
		}
	}

	private static List<String> summary(Contestant contestant, Collection<List<Outcome>> trials) {
		List<Outcome> all = trials.stream().flatMap(List::stream).toList();
		List<String> cells = new ArrayList<>(List.of(contestant.title(), share(contestant, all, Outcome::lost),
				share(contestant, all, Outcome::lostUnwarned)));
		trials.forEach((trial) -> cells.add(share(contestant, trial, Outcome::lost)));
		return cells;
	}

	private static String share(Contestant contestant, List<Outcome> outcomes, ToIntFunction<Outcome> lost) {
		List<Outcome> own = outcomes.stream().filter((outcome) -> outcome.contestant() == contestant).toList();
		return own.isEmpty() ? "–"
				: own.stream().mapToInt(lost).sum() + " of " + own.stream().mapToInt(Outcome::deposits).sum();
	}

}
