package io.quorumlock.docs;

import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.docs.ResultFile.Table;

/**
 * The section of {@link ResultsPage} on a transactional method under each kind of lock.
 */
final class TransactionResults {

	private static final String OURS = "Quorum Lock";

	private static final String ROW_LOCK = "Row lock";

	private static final String RATE = "Calls per second";

	private static final String SHARE = "Relative to No lock";

	private static final String REDIS = "Redis with the data in PostgreSQL";

	private static final List<String> STORES = List.of("PostgreSQL", "MariaDB", "MySQL", REDIS);

	private static final String ONE_KEY = "2 instances × 8 threads on one key, loopback";

	private static final List<String> LOADS = List.of("1 thread, new keys, 1 ms round trip",
			"16 threads, new keys, 1 ms round trip", "1 thread, new keys, loopback", "16 threads, new keys, loopback");

	private static final String TEXT = """
			## A transaction under a lock

			A `@Transactional` method loads one JPA entity and changes it. The table shows the rate of that method
			under each lock, divided by its rate without any lock, so higher is better. Each call locks a new
			key. A *distant* server is a network round trip of 1 ms away, and a *local* server is reached without
			any delay. With the locks in Redis, the data is in PostgreSQL.

			%s
			**A row lock is cheaper where it is enough.** It costs no further round trip, but protects only rows that
			already exist, and only until the transaction ends. Quorum Lock adds one round trip for the lock, and
			one for [fencing](guarantees.adoc#fencing), or two on MariaDB and MySQL. The other libraries were measured
			without fencing.

			The next table shows the calls per second if 16 threads of two instances all want the same lock, with
			local servers. ShedLock is missing because its callers cannot wait for a lock.

			%s
			%s""";

	private final ResultFile file = ResultFile.read("transactions.md");

	private TransactionResults() {
	}

	static String text() {
		return new TransactionResults().section();
	}

	private String section() {
		for (String store : List.of("PostgreSQL", "MariaDB", "MySQL")) {
			for (String load : LOADS) {
				Table table = table(store, load);
				ResultsPage.require(table.number(ROW_LOCK, SHARE) > table.number(OURS, SHARE), "a row lock is cheaper");
			}
		}
		String versions = String.join(", ", this.file.fact("Server for PostgreSQL"),
				this.file.fact("Server for MariaDB"), this.file.fact("Server for MySQL"),
				this.file.fact("Server for Redis"), "Spring Boot " + this.file.fact("Spring Boot"),
				this.file.fact("Libraries"));
		return TEXT.formatted(
				ResultsPage.table(List.of("Locks in", "Lock", "1 thread, distant", "16 threads, distant",
						"1 thread, local", "16 threads, local"), 2, rows(LOADS, SHARE)),
				ResultsPage.table(List.of("Locks in", "Lock", RATE), 2, rows(List.of(ONE_KEY), RATE)),
				ResultsPage.source(this.file, versions));
	}

	/** Returns a row for each store and lock, with a cell for each load. */
	private Stream<List<String>> rows(List<String> loads, String column) {
		return STORES.stream()
			.flatMap((store) -> table(store, loads.get(0)).rowNames()
				.stream()
				.filter((lock) -> !lock.equals("No lock"))
				.map((lock) -> Stream
					.concat(Stream.of(store.equals(REDIS) ? "Redis" : store, lock.replace(OURS, "**" + OURS + "**")),
							loads.stream().map((load) -> table(store, load).cell(lock, column)))
					.toList()));
	}

	private Table table(String store, String load) {
		return this.file.table(store + ", " + load);
	}

}
