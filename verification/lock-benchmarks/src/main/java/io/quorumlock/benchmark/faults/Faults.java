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
import java.util.stream.Stream;

import io.etcd.jetcd.Client;
import io.quorumlock.benchmark.Report;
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

	/** The default of most contestants, and the least that ShedLock keeps alive. */
	private static final Duration LEASE = Duration.ofSeconds(30);

	private static final long SEED = 38;

	private static final String METHOD = """

			Each contestant locks five accounts. For each, a holder reads the balance, the fault strikes, and a rival in
			another process asks for the lock, deposits and keeps it. 47 s after the fault the holder writes,
			whatever it was told. All contestants run at the same time on the same servers, which wait for their disk.

			The money is in a PostgreSQL of its own. It is a fence that protects it, not a lock. That of Quorum Lock
			locks a row, so the rival waits for the holder's open transaction, as it would with `select … for
			update` under any library. A token that is checked by hand, as that of `RFencedLock` is, refuses the
			holder instead. All others are plain; an advisory lock on the connection of the transaction would
			protect more. ShedLock is meant for scheduled tasks, and its keep-alive tells only the log of a failure.
			`SET NX PX` is never renewed, so it expires under each fault, the harmless ones too.

			- **updates lost**: committed deposits that the balance lacks. One that was refused is not counted.
			- **without a warning**: those of them whose holder had not been told before it wrote.
			- **two holders**: the rival has the lock, and the holder runs without having been told.
			- **holder told**: when its check or its release first failed, counted from the fault.
			- **its lock free in vain**: from the end of the holder until the rival has the lock.
			- **any lock in vain**: the longest time without a grant, for new names that are tried ten times a second.
			- **rival done**: its commit, counted from the fault.
			""";

	private static final String SECOND_METHOD = """
			The same faults and the same method, for a single MongoDB server and one member of etcd. Both libraries on
			MongoDB wait for the journal, and there is no replica, so the fault "Lagging replica" does not apply. The
			transactions of Quorum Lock are fenced. Two faults run at the same time, each on servers of its own.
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
		report.fact("lease time", LEASE.toSeconds() + " s");
		report.fact("seed", Long.toString(SEED));
		Map<Fault, List<Outcome>> outcomes = play(field.contestants(), isFirst ? 1 : AT_ONCE);
		List<String> columns = Stream
			.concat(Stream.of("", "all", "without a warning"), outcomes.keySet().stream().map((fault) -> fault.title))
			.toList();
		report.add((isFirst ? METHOD : "\n## " + Field.TITLE + "\n\n" + SECOND_METHOD) + field.heading("Updates lost")
				+ Report.table(columns,
						field.contestants().stream().map((contestant) -> summary(contestant, outcomes.values()))));
		outcomes.forEach((fault, rows) -> report.add(field.heading(fault.title) + "\n" + fault.description(field) + "\n"
				+ Report.table(Outcome.COLUMNS, rows.stream().map(Outcome::cells))));
		if (isFirst) {
			Overloads.run(field, report);
		}
	}

	private static void addVersions(Report report) throws IOException {
		report.fact("clients", Library.versions() + ", " + Library.version(Client.class));
		try (PostgresServer postgres = PostgresServer.start(); RedisServer redis = RedisServer.start()) {
			report.fact("servers", "Redis " + redis.info().get("redis_version") + ", PostgreSQL "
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
