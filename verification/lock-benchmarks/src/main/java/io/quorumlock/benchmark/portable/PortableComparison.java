package io.quorumlock.benchmark.portable;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.quorumlock.benchmark.Report;
import io.quorumlock.benchmark.contestant.Locks;
import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.library.LockClient;
import io.quorumlock.benchmark.library.QuorumLockClient;
import io.quorumlock.benchmark.load.Entry;
import io.quorumlock.benchmark.load.Keys;
import io.quorumlock.benchmark.load.Network;
import io.quorumlock.benchmark.load.RemoteRunner;
import io.quorumlock.benchmark.load.Round;
import io.quorumlock.benchmark.load.Standings;
import io.quorumlock.benchmark.load.Turns;
import io.quorumlock.benchmark.overload.Burst;
import io.quorumlock.benchmark.versions.LibraryVersion;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.PortableDatabase;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;

import org.springframework.util.Assert;

/** Compares the portable store with ShedLock on the same database engine. */
public final class PortableComparison {

	/** The description of the method, for the top of the page. */
	public static final String METHOD = """
			Each library acquires and releases locks in a loop, and does no work while it holds them. The two
			libraries run in JVMs of their own and take turns on the same server, round after round. A proxy delays
			the traffic, so that a round trip takes 1 ms. Compare figures only within a table. Before each table,
			both libraries warm up until the JIT compiler has worked for less than 5 % of two seconds in a row.

			- A figure is the median of the rounds, with the smallest and the largest value in brackets.
			- **Locks per second** counts how often all threads together have acquired and released a lock.
			- **Relative to ShedLock** divides the locks per second by those of ShedLock in the same round.
			- **Failed calls** is the sum of all rounds. A call that has failed does not count as a lock.
			- With **reused keys**, each thread takes 16 keys of its own in turn. With **new keys**, each call has a
			  key that was never used before.
			- In a **burst**, 1,000 threads ask for 1,000 new locks at the same moment, and release them at once.
			  The libraries take turns for three bursts each, in the JVM of the proxy and without a warm-up. Half
			  of the calls of Quorum Lock have the default wait time, and the others have none.

			Quorum Lock has its default settings and one connection of its own. It has an incarnation query on
			PostgreSQL, and allows a failover on the other engines. As in a locked method, the caller does not wait
			for the database to confirm a release.

			ShedLock waits for that confirmation. It has a `JdbcTemplateLockProvider` on a Hikari pool of 32
			connections. As its README recommends, it uses the time of the database where it can, which is on
			HSQLDB and PostgreSQL. On Firebird, it gets an exception translator that recognizes a duplicate key.

			Each server writes a commit to disk before it confirms the commit. HSQLDB runs in its default mode
			`LOCKS`, and the default isolation level of PostgreSQL is `SERIALIZABLE`. The servers of Derby and
			HSQLDB use only the first tier of the JIT compiler.
			""";

	private static final List<String> LIBRARIES = List.of(PortableLocks.QUORUM_LOCK, PortableLocks.SHEDLOCK);

	private static final String FAILED = "Failed calls";

	private static final int BURST_CALLERS = 1000;

	private static final int BURSTS = 3;

	/** The JVMs stay for all engines, so that each warms up fully only once. */
	private final Map<String, RemoteRunner> jvms = new LinkedHashMap<>();

	private final Network network;

	private final Turns turns;

	private final Report report;

	private PortableComparison(Network network, Turns turns, Report report) {
		this.network = network;
		this.turns = turns;
		this.report = report;
	}

	/**
	 * Measures both libraries.
	 * @param ids the engines, separated by commas; empty for all
	 * @param report receives the figures
	 */
	public static void run(String ids, Turns turns, Report report) throws SQLException, InterruptedException {
		List<String> known = Stream.of(Engine.values()).map(Engine::id).toList();
		List<String> selected = ids.isEmpty() ? known : List.of(ids.split(",", -1));
		Assert.isTrue(known.containsAll(selected), "Expected some of the stores " + known + ", but got " + selected);
		Assert.isTrue(LibraryVersion.baseline().isEmpty(), "This workload has no baseline, so leave out -Dbaseline");
		report.fact("ShedLock", Library.version(JdbcTemplateLockProvider.class));
		report.fact("Rounds", turns.describe());
		try (Network network = new Network()) {
			new PortableComparison(network, turns, report)
				.measureAll(Stream.of(Engine.values()).filter((engine) -> selected.contains(engine.id())).toList());
		}
	}

	private void measureAll(List<Engine> engines) throws SQLException, InterruptedException {
		LIBRARIES.forEach((each) -> this.jvms.put(each, new RemoteRunner(PortableLocks.class, LibraryVersion.PRESENT)));
		try {
			for (Engine engine : engines) {
				Optional<String> obstacle = engine.obstacle();
				if (obstacle.isPresent()) {
					this.report.omit(engine.title(), obstacle.get());
					continue;
				}
				this.report.fact("Server for " + engine.title(), versions(engine));
				// The compiler is done sooner if the busiest load comes first
				for (int threads : List.of(16, 1)) {
					measureRates(engine, threads, Keys.REUSED);
					measureRates(engine, threads, Keys.NEW);
				}
				measureBursts(engine);
			}
		}
		finally {
			this.jvms.values().forEach(RemoteRunner::close);
		}
	}

	private static String versions(Engine engine) throws SQLException {
		try (PortableDatabase database = engine.create(); Connection connection = database.connect()) {
			DatabaseMetaData server = connection.getMetaData();
			return "%s %d.%d with %s".formatted(engine.title(), server.getDatabaseMajorVersion(),
					server.getDatabaseMinorVersion(), Library.version(connection.getClass()));
		}
	}

	private void measureRates(Engine engine, int threads, Keys keys) {
		try (PortableDatabase database = engine.create()) {
			Tables tables = distant(engine, database);
			List<Entry> entries = new ArrayList<>();
			this.jvms.forEach((library, jvm) -> entries.add(new Entry(library,
					(length) -> jvm.run(PortableLocks.task(library, threads, keys, tables), length))));
			Standings standings = this.turns.measure(entries)
				.column("Locks per second", Round::rate)
				.durations()
				.ratio("Relative to ShedLock", PortableLocks.SHEDLOCK, Round::rate)
				.total(FAILED, Round::failedCalls);
			this.jvms.values().forEach(RemoteRunner::disconnect);
			table(engine, ((threads == 1) ? "1 thread" : threads + " threads") + ", " + keys.title(), standings.rows());
		}
	}

	private void measureBursts(Engine engine) throws InterruptedException {
		try (PortableDatabase database = engine.create();
				QuorumLockManager manager = distant(engine, database).connectQuorumLock();
				LockClient shedLock = distant(engine, database).connectShedLock()) {
			// The bursts are to meet libraries that are connected
			new QuorumLockClient(manager).acquire("first").run();
			shedLock.acquire("first").run();
			List<Burst.Result> ours = new ArrayList<>();
			List<Burst.Result> theirs = new ArrayList<>();
			for (int burst = 0; burst < BURSTS; burst++) {
				ours.add(Burst.run(Locks.withDefaults(manager), BURST_CALLERS));
				theirs.add(
						Burst.run((name) -> new Locks.Held(0, () -> true, shedLock.acquire(name)::run), BURST_CALLERS));
			}
			Map<String, Map<String, List<Double>>> rows = new LinkedHashMap<>();
			rows.put(PortableLocks.QUORUM_LOCK, row(ours));
			rows.put(PortableLocks.SHEDLOCK, row(theirs));
			table(engine, "burst", rows);
		}
	}

	private static Map<String, List<Double>> row(List<Burst.Result> bursts) {
		Map<String, List<Double>> row = new LinkedHashMap<>();
		row.put("Time until all calls had ended [s]", bursts.stream().map(Burst.Result::seconds).toList());
		row.put(FAILED, List.of(bursts.stream().mapToDouble(Burst.Result::failedCalls).sum()));
		return row;
	}

	private Tables distant(Engine engine, PortableDatabase database) {
		return new Tables(engine, database, this.network.address(database.url(), true));
	}

	private void table(Engine engine, String load, Map<String, Map<String, List<Double>>> rows) {
		this.report.table(engine.title() + ", " + load,
				"Option: `-Dstores=" + engine.id() + "`. " + this.network.describe() + "\n", "Library", rows);
	}

}
