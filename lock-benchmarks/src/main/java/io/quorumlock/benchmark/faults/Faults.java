package io.quorumlock.benchmark.faults;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

import io.etcd.jetcd.Client;
import io.quorumlock.benchmark.Report;
import io.quorumlock.benchmark.contestant.Contestant;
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

	private Faults() {
	}

	/** Takes about 25 minutes. */
	public static void run(Report report) throws Exception {
		List<String> missing = Stream.of("etcd", "mariadbd", "pg_dump", "redis-cli", "faketime", "cc")
			.filter((name) -> Programs.find(name).isEmpty())
			.toList();
		Assert.state(missing.isEmpty(), () -> "Install these programs first: " + missing);
		report.fact("clients", Library.versions() + ", " + Library.version(Client.class));
		report.fact("lease time", LEASE.toSeconds() + " s");
		report.fact("seed", Long.toString(SEED));
		Map<Fault, List<Outcome>> outcomes = new EnumMap<>(Fault.class);
		try (PostgresServer money = PostgresServer.start(); RedisServer redis = RedisServer.start()) {
			report.fact("servers", "Redis " + redis.info().get("redis_version") + ", PostgreSQL "
					+ money.query("show server_version").get(0) + ", one member of etcd");
			for (Fault fault : Fault.values()) {
				if (fault.name().matches(System.getProperty("fault", ".*"))) {
					LoggerFactory.getLogger(Report.class).info("{} …", fault.title);
					outcomes.put(fault, new Trial(fault, List.of(Contestant.values()), LEASE, Duration.ofSeconds(10))
						.run(money, SEED));
				}
			}
		}
		report.add(METHOD + "\n## Updates lost\n"
				+ Report.table(
						Stream.concat(Stream.of("", "all", "without a warning"),
								outcomes.keySet().stream().map((fault) -> fault.title))
							.toList(),
						Stream.of(Contestant.values()).map((contestant) -> summary(contestant, outcomes.values()))));
		outcomes.forEach((fault, rows) -> report.add("\n## " + fault.title + "\n\n" + fault.description + "\n"
				+ Report.table(Outcome.COLUMNS, rows.stream().map(Outcome::cells))));
		Overloads.run(report);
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
