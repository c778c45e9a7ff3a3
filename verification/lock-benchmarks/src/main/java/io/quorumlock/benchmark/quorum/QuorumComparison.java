package io.quorumlock.benchmark.quorum;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.lettuce.core.RedisClient;
import io.quorumlock.benchmark.Report;
import io.quorumlock.benchmark.Versions;
import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.load.Entry;
import io.quorumlock.benchmark.load.Keys;
import io.quorumlock.benchmark.load.Network;
import io.quorumlock.benchmark.load.RemoteRunner;
import io.quorumlock.benchmark.load.Round;
import io.quorumlock.benchmark.load.Standings;
import io.quorumlock.benchmark.load.Turns;
import io.quorumlock.benchmark.versions.LibraryVersion;
import io.quorumlock.testkit.RedisQuorum;
import org.redisson.Redisson;

import org.springframework.boot.SpringBootVersion;
import org.springframework.util.Assert;

/** Compares an annotated method on a quorum with a bare Redlock and Redisson. */
public final class QuorumComparison {

	/** The description of the method, for the top of the page. */
	public static final String METHOD = """
			Threads lock one order after the other on independent Redis nodes, and do no work while they hold a
			lock. Each call has a key that was never used before. A proxy delays the traffic to each node, so that
			a round trip takes 1 ms.

			- **Quorum Lock** is a method with `@DistributedLock(name = "payments", key = "#orderId")` in a Spring
			  Boot application with the default settings.
			- **Bare Redlock** uses Lettuce directly. It sends `SET NX PX` to all nodes at once, and waits for a
			  majority. Like Quorum Lock, it does not wait for its release. It has no fencing token, no renewal, no
			  waiting for a taken lock, and no protection against a node that restarts.
			- **Redisson** is its deprecated `RedissonRedLock`, which asks one node after the other, and waits for
			  its release. It has its default settings while all nodes work.
			- **Redisson, tuned** takes its place when a node has failed, because with the defaults, a single call
			  then outlasts many rounds. It has a `timeout` and a `retryDelay` of 50 ms, and `retryAttempts: 0`.

			Each library has a JVM and nodes of its own, and the libraries take turns, round after round. Before
			each table, they warm up until the JIT compiler has worked for less than 5 % of two seconds in a row.
			A node of Quorum Lock deletes a released key after a minute, and most tables end sooner, so the figures
			include the search for such keys but hardly any deletions.

			- A figure is the median of the rounds, with the smallest and the largest value in brackets.
			- **Processor time** and **Allocation** are those of all Java threads of the application, for one call.
			  They do not include the nodes.
			- **Relative to** divides the calls per second by those of the bare Redlock in the same round. For a thread
			  that **pauses** for 2 ms between its calls, it compares the median times instead, which leave the pauses
			  out. Higher is better in both cases.
			- **Failed calls** is the sum of all rounds.
			- A **slow** node needs 100 ms more for each round trip, a **frozen** node is stopped with `SIGSTOP`, and a
			  **dead** node refuses connections. The fault strikes the first node before the warm-up, and lasts.
			""";

	/** The JVMs stay for all tables, so that each warms up fully only once. */
	private final Map<Contestant, RemoteRunner> jvms = new HashMap<>();

	private final Optional<LibraryVersion> baseline = LibraryVersion.baseline();

	private final Keys keys = Keys.selected();

	private final Network network;

	private final Turns turns;

	private QuorumComparison(Network network, Turns turns) {
		this.network = network;
		this.turns = turns;
	}

	/**
	 * Measures the libraries.
	 * @param ids the situations, separated by commas; empty for all
	 * @param report receives the figures
	 */
	public static void run(String ids, Turns turns, Report report) {
		List<String> known = Stream.of(Situation.values())
			.filter((situation) -> !situation.isContended() || LibraryVersion.baseline().isPresent())
			.map(Situation::id)
			.toList();
		List<String> selected = ids.isEmpty() ? known : List.of(ids.split(",", -1));
		Assert.isTrue(known.containsAll(selected),
				() -> "Expected some of the situations " + known + ", but got " + ids);
		report.fact("Server", Versions.ofRedis());
		report.fact("Clients", Library.version(RedisClient.class) + ", " + Library.version(Redisson.class));
		report.fact("Spring Boot", SpringBootVersion.getVersion());
		report.fact("Rounds", turns.describe());
		try (Network network = new Network()) {
			QuorumComparison comparison = new QuorumComparison(network, turns);
			try {
				Stream.of(Situation.values())
					.filter((situation) -> selected.contains(situation.id()))
					.forEach((situation) -> report.table(situation.title(),
							"Option: `-Dsituations=" + situation.id() + "`. " + network.describe() + "\n", "Library",
							comparison.measure(situation).rows()));
			}
			finally {
				comparison.jvms.values().forEach(RemoteRunner::close);
			}
		}
	}

	/** Returns the rows of a table. The others are related to the last row. */
	private List<Contestant> contestants(Situation situation) {
		Contestant second = this.baseline.map((version) -> new Contestant(Library.QUORUM_LOCK, version))
			.orElseGet(() -> new Contestant(situation.hasFault() ? Library.IMPATIENT_REDISSON : Library.REDISSON));
		return situation.isContended() ? List.of(new Contestant(Library.QUORUM_LOCK), second)
				: List.of(new Contestant(Library.QUORUM_LOCK), second, new Contestant(Library.BARE_REDLOCK));
	}

	private Standings measure(Situation situation) {
		List<Contestant> contestants = contestants(situation);
		contestants.stream().filter((each) -> !this.jvms.containsKey(each)).forEach(this::startJvm);
		List<RedisQuorum> quorums = contestants.stream().map((each) -> RedisQuorum.start(situation.nodes())).toList();
		try {
			List<Entry> entries = IntStream.range(0, contestants.size())
				.mapToObj((i) -> entry(contestants.get(i), situation, quorums.get(i), true))
				.toList();
			// All libraries connect while their nodes work
			for (Entry entry : entries) {
				Assert.state(entry.run().apply(Duration.ofMillis(100)).failedCalls() == 0,
						entry.label() + " has failed");
			}
			quorums.forEach((quorum) -> situation.strike(quorum.server(0), this.network));
			Standings standings = addColumns(this.turns.measure(entries), situation,
					entries.get(entries.size() - 1).label());
			this.jvms.values().forEach(RemoteRunner::disconnect);
			return standings;
		}
		finally {
			quorums.forEach((quorum) -> quorum.servers().forEach((server) -> this.network.remove(server.port())));
			quorums.forEach(RedisQuorum::close);
		}
	}

	/** Warms the JVM up with local nodes, because they let it make the most calls. */
	private void startJvm(Contestant contestant) {
		RemoteRunner jvm = new RemoteRunner(QuorumCalls.class, contestant.version());
		this.jvms.put(contestant, jvm);
		try (RedisQuorum quorum = RedisQuorum.start(3)) {
			Turns.warmUp(List.of(entry(contestant, Situation.THREE, quorum, false)));
			jvm.disconnect();
		}
	}

	private Entry entry(Contestant contestant, Situation situation, RedisQuorum quorum, boolean isDistant) {
		RemoteRunner jvm = Objects.requireNonNull(this.jvms.get(contestant));
		List<String> task = QuorumCalls.task(situation, this.keys, contestant.library(),
				quorum.uris().stream().map((uri) -> this.network.address(uri, isDistant)).toList());
		return new Entry(contestant.label(), (length) -> jvm.run(task, length));
	}

	private static Standings addColumns(Standings standings, Situation situation, String reference) {
		ToDoubleFunction<Round> speed = situation.pause().isZero() ? Round::rate : (round) -> 1 / round.medianMillis();
		return standings.column("Calls per second", Round::rate)
			.durations()
			.column("Processor time [µs]", Round::processorMicros)
			.column("Allocation [kB]", Round::allocatedKilobytes)
			.ratio("Relative to the " + (situation.isContended() ? "baseline" : "bare Redlock"), reference, speed)
			.total("Failed calls", Round::failedCalls);
	}

	/** A library, and the version of Quorum Lock in its JVM. */
	private record Contestant(Library library, LibraryVersion version) {

		Contestant(Library library) {
			this(library, LibraryVersion.PRESENT);
		}

		String label() {
			return (this.library == Library.QUORUM_LOCK) ? this.version.label() : this.library.title();
		}

	}

}
