package io.quorumlock.benchmark.transaction;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import io.quorumlock.benchmark.Report;
import io.quorumlock.benchmark.Versions;
import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.load.Entry;
import io.quorumlock.benchmark.load.Keys;
import io.quorumlock.benchmark.load.Network;
import io.quorumlock.benchmark.load.RemoteRunner;
import io.quorumlock.benchmark.load.Round;
import io.quorumlock.benchmark.load.Standings;
import io.quorumlock.benchmark.load.Store;
import io.quorumlock.benchmark.load.Turns;
import io.quorumlock.benchmark.versions.LibraryVersion;

import org.springframework.boot.SpringBootVersion;
import org.springframework.util.Assert;

/** Compares a transactional method under each kind of lock, or with a baseline. */
public final class Transactions {

	/** The description of the method, for the top of the page. */
	public static final String METHOD = """
			A Spring Boot application has a `@Transactional` method that loads one JPA entity and changes it.
			Threads call that method in a loop, under one of these locks:

			- **Row lock** loads the entity with `PESSIMISTIC_WRITE`, which is `select … for update`.
			- **`pg_advisory_xact_lock`** is a further statement at the beginning of the transaction.
			- **Quorum Lock** is `@DistributedLock` on the method, with fencing unless the row says otherwise. If
			  the locks are in Redis, fencing needs `lock.fence-transactions: true`.
			- **ShedLock**, **Spring Integration** and **Redisson** are taken in code around the method, without
			  fencing. On a database, they use the application's pool.

			Each lock has an application context, accounts and a pool with a connection for each thread of its own.
			The contexts share one JVM, and take turns on the same servers, round after round. The servers write
			each commit to the disk. After each table, the benchmark checks that no update was lost.

			""" + Turns.WARM_UP + """

			- A figure is the median of the rounds, with the smallest and the largest value in brackets.
			- **Relative to** divides the calls per second by those under another lock in the same round.
			- With **new keys**, each call locks a number that was never used before, such as the id of a new order.
			  The entities exist already, so that a row lock can be compared. With **one key**, ShedLock is missing
			  because its callers cannot wait for a lock.
			- With **loopback**, the application connects directly to servers on the same machine. With a **1 ms
			  round trip**, a proxy delays the traffic to the database and to Redis as a network would.
			""";

	private static final List<Store> STORES = List.of(Store.POSTGRESQL, Store.MARIADB, Store.MYSQL, Store.REDIS);

	/** One JVM for each version, which stays for all stores. */
	private final Map<LibraryVersion, RemoteRunner> jvms = new LinkedHashMap<>();

	private final Network network;

	private final Turns turns;

	private int tasks;

	private Transactions(Network network, Turns turns) {
		this.network = network;
		this.turns = turns;
		Stream.concat(Stream.of(LibraryVersion.PRESENT), LibraryVersion.baseline().stream())
			.forEach((version) -> this.jvms.put(version, new RemoteRunner(Deposits.class, version)));
	}

	/**
	 * Measures with the locks in some stores.
	 * @param ids the stores, separated by commas; empty for all
	 */
	public static void run(String ids, Turns turns, Report report) {
		List<String> known = STORES.stream().map((store) -> store.name().toLowerCase(Locale.ROOT)).toList();
		List<String> selected = ids.isEmpty() ? known : List.of(ids.split(",", -1));
		Assert.isTrue(known.containsAll(selected), () -> "Expected some of the stores " + known + ", but got " + ids);
		report.fact("Libraries", Library.versions());
		report.fact("Spring Boot", SpringBootVersion.getVersion());
		report.fact("Rounds", turns.describe());
		try (Network network = new Network()) {
			Transactions transactions = new Transactions(network, turns);
			try {
				selected.stream()
					.map((id) -> STORES.get(known.indexOf(id)))
					.forEach((store) -> store.obstacle()
						.ifPresentOrElse((reason) -> report.omit(store.title(), reason),
								() -> transactions.measure(store, report)));
			}
			finally {
				transactions.jvms.values().forEach(RemoteRunner::close);
			}
		}
	}

	private void measure(Store store, Report report) {
		boolean isRedis = store == Store.REDIS;
		try (Store.Servers locks = store.start(); Store.Servers data = isRedis ? Store.POSTGRESQL.start() : null) {
			String database = ((data != null) ? data : locks).addresses().get(0);
			report.fact("Server for " + store.title(), isRedis ? Versions.ofRedis() : Versions.ofDatabase(database));
			Turns.warmUp(entries(store, Traffic.WARM_UP, database, locks));
			disconnect(locks);
			for (Traffic traffic : Traffic.TABLES) {
				List<Entry> entries = entries(store, traffic, database, locks);
				Standings standings = this.turns.measure(entries).column("Calls per second", Round::rate).durations();
				disconnect(locks);
				peers(entries).forEach((peer) -> standings.ratio("Relative to " + peer, peer, Round::rate));
				report.table(title(store, traffic), traffic.isDistant() ? this.network.describe() + "\n" : "", "Lock",
						standings.rows());
			}
		}
	}

	static String title(Store store, Traffic traffic) {
		return ((store == Store.REDIS) ? "Redis with the data in PostgreSQL" : store.title()) + ", "
				+ traffic.title(Keys.selected());
	}

	/** Returns the rows to which the others are related. */
	private static List<String> peers(List<Entry> entries) {
		List<String> labels = entries.stream().map(Entry::label).toList();
		return labels.contains(Guard.NONE.title()) ? List.of(Guard.NONE.title(), Guard.SHEDLOCK.title())
				: List.of(labels.get(labels.size() - 1));
	}

	private List<Entry> entries(Store store, Traffic traffic, String database, Store.Servers locks) {
		boolean hasBaseline = this.jvms.size() > 1;
		List<Entry> entries = new ArrayList<>();
		// Each version has a Redis server of its own
		Iterator<String> servers = locks.addresses().iterator();
		this.jvms.forEach((version, jvm) -> {
			String address = (store == Store.REDIS) ? servers.next() : database;
			for (Guard guard : hasBaseline ? List.of(Guard.FENCED) : Guard.of(store, traffic)) {
				List<String> task = Deposits.task(traffic, Keys.selected(), this.tasks++, guard,
						this.network.address(database, traffic.isDistant()),
						this.network.address(address, traffic.isDistant()));
				entries
					.add(new Entry(hasBaseline ? version.label() : guard.title(), (length) -> jvm.run(task, length)));
			}
		});
		return entries;
	}

	private void disconnect(Store.Servers locks) {
		this.jvms.values().forEach(RemoteRunner::disconnect);
		locks.clear().run();
	}

}
