package io.quorumlock.docs;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

import io.quorumlock.docs.ResultFile.Table;

/**
 * The section of {@link ResultsPage} on the speed of the bare lock.
 */
final class SpeedResults {

	private static final String OURS = "Quorum Lock";

	private static final String RATE = "Locks per second";

	private static final List<Load> LOCAL = List.of(new Load("1 thread", true), new Load("32 threads", true));

	private static final List<Load> ALL = Stream
		.concat(Stream.of(new Load("1 thread", false), new Load("32 threads", false)), LOCAL.stream())
		.toList();

	private static final Store REDIS = new Store("Redis", ", 1 server", ALL,
			List.of("ShedLock", "Redisson", "Spring Integration"));

	private static final Store POSTGRES = new Store("PostgreSQL", "", ALL,
			List.of("ShedLock", "Spring Integration", "`pg_advisory_lock`"));

	private static final Store MARIADB = new Store("MariaDB", "", LOCAL, List.of("ShedLock"));

	private static final Store REPLICA_SET = new Store("MongoDB, replica set of three", "", LOCAL, List.of("ShedLock"));

	private static final Store ETCD = new Store("etcd, one member", "", LOCAL, List.of("jetcd"));

	private static final List<Store> OTHERS = List.of(MARIADB,
			new Store("MongoDB, single server", "", LOCAL, List.of("ShedLock")), REPLICA_SET, ETCD);

	private static final String TEXT = """
			## The bare lock

			The tables show how many locks one instance acquires and releases per second in a loop that does nothing
			else, so higher is better. Each lock has a new key. Redis is a single server,
			`pg_advisory_lock` is PostgreSQL's own lock, and jetcd uses etcd's own lock.

			%s
			Two things explain much of the difference. By default, a caller of Quorum Lock does not wait for the store
			to confirm a release, which saves it a round trip. On a database, Quorum Lock also combines the requests of
			concurrent callers into one SQL statement.

			The other stores were measured only locally:

			%s
			Quorum Lock is not always the fastest. A single local thread gets more locks from `pg_advisory_lock` and
			from jetcd. With 32 threads on a replica set of MongoDB, ShedLock is faster too.

			If threads compete for the same lock, Quorum Lock passes it from thread to thread within an instance. With
			four instances of four threads on one lock in a local Redis, it reached %s locks per second, Spring
			Integration %s and Redisson %s.

			Few applications take locks in a tight loop. In the next table, one thread pauses for 2 ms between its
			locks, with a local store. The processor time is that of the application, and lower is better.

			%s
			Each figure is the median of several short rounds, which often differ by a quarter or more. A small
			difference therefore means little, and the ratios for a local store depend on the machine.

			%s""";

	private final ResultFile file = ResultFile.read("side-by-side.md");

	private SpeedResults() {
	}

	static String text() {
		return new SpeedResults().section();
	}

	private String section() {
		requireLoss(POSTGRES, LOCAL.get(0), "`pg_advisory_lock`");
		requireLoss(ETCD, LOCAL.get(0), "jetcd");
		requireLoss(REPLICA_SET, LOCAL.get(1), "ShedLock");
		List<Store> main = List.of(REDIS, POSTGRES);
		Table contended = this.file.table("Redis, 4 instances × 4 threads on one key, loopback");
		String versions = String.join(", ", this.file.fact("Server"), this.file.fact("Clients"),
				this.file.fact("MongoDB and etcd"));
		return TEXT.formatted(table(main, ALL), table(OTHERS, LOCAL), contended.cell(REDIS.row(OURS), RATE),
				contended.cell(REDIS.row("Spring Integration"), RATE), contended.cell(REDIS.row("Redisson"), RATE),
				afterPauses(List.of(REDIS, POSTGRES, MARIADB)), ResultsPage.source(this.file, versions));
	}

	private void requireLoss(Store store, Load load, String peer) {
		Table table = measured(store, load);
		ResultsPage.require(table.number(peer, RATE) > table.number(OURS, RATE),
				peer + " is faster on " + store.name());
	}

	private String table(List<Store> stores, List<Load> loads) {
		return table(stores, loads.stream().map((load) -> load.threads() + ", " + load.distance()).toList(),
				(store, library) -> loads.stream()
					.map((load) -> measured(store, load).cell(store.row(library), RATE))
					.toList());
	}

	private String afterPauses(List<Store> stores) {
		List<String> figures = List.of("Median time [ms]", "Processor time [µs]");
		return table(stores, figures, (store, library) -> {
			Table table = this.file.table(store.name() + ", 1 thread that pauses for 2 ms between its locks, loopback");
			return figures.stream().map((figure) -> table.cell(store.row(library), figure)).toList();
		});
	}

	private static String table(List<Store> stores, List<String> headings,
			BiFunction<Store, String, List<String>> cells) {
		List<String> columns = new ArrayList<>(List.of("Store", "Library"));
		columns.addAll(headings);
		List<List<String>> rows = new ArrayList<>();
		for (Store store : stores) {
			for (String library : Stream.concat(Stream.of(OURS), store.peers().stream()).toList()) {
				List<String> row = new ArrayList<>(List.of(store.name(), library.replace(OURS, "**" + OURS + "**")));
				row.addAll(cells.apply(store, library));
				rows.add(row);
			}
		}
		return ResultsPage.table(columns, 2, rows.stream());
	}

	private Table measured(Store store, Load load) {
		return this.file.table("%s, %s, new keys, %s".formatted(store.name(), load.threads(),
				load.isLocal() ? "loopback" : "1 ms round trip"));
	}

	/**
	 * A store in the tables.
	 *
	 * @param name how its headings begin in the result file
	 * @param suffix what follows the name of a library in its rows
	 * @param loads the loads with which it was measured
	 * @param peers the other libraries
	 */
	private record Store(String name, String suffix, List<Load> loads, List<String> peers) {

		String row(String library) {
			return library + this.suffix;
		}

	}

	private record Load(String threads, boolean isLocal) {

		String distance() {
			return this.isLocal ? "local" : "distant";
		}

	}

}
