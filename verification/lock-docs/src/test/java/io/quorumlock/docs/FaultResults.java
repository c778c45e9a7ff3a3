package io.quorumlock.docs;

import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.docs.ResultFile.Table;

/**
 * The sections of {@link ResultsPage} on failures and on overload.
 */
final class FaultResults {

	private static final String LOST = "All faults";

	private static final String FIRST_LOSSES = "Lost updates (PostgreSQL, Redis and etcd)";

	private static final String FAILED = "Failed calls";

	private static final String DURATION = "Time until all calls had ended [s]";

	private static final String SECOND = " (MongoDB and etcd)";

	private static final String OVERLOADED = " (PostgreSQL, MariaDB, Redis and etcd)";

	private static final List<Lock> LOCKS = List.of(
			new Lock("Quorum Lock, 3 Redis", "**Quorum Lock**", "Three Redis nodes", true),
			new Lock("Quorum Lock, PostgreSQL", "**Quorum Lock**", "PostgreSQL", true),
			new Lock("Quorum Lock, 1 Redis", "**Quorum Lock**", "Redis", true),
			new Lock("Quorum Lock, MongoDB", "**Quorum Lock**", "MongoDB", true),
			new Lock("Quorum Lock, etcd", "**Quorum Lock**", "etcd", true),
			new Lock("Redisson `RFencedLock`", "Redisson `RFencedLock`", "Redis", true),
			new Lock("etcd lease, revision checked in SQL", "etcd's own lock", "etcd", true),
			new Lock("Quorum Lock, 1 Redis, without fencing", "**Quorum Lock**", "Redis", false),
			new Lock("Redisson `RLock`", "Redisson `RLock`", "Redis", false),
			new Lock("ShedLock, PostgreSQL", "ShedLock", "PostgreSQL", false),
			new Lock("ShedLock, Redis", "ShedLock", "Redis", false),
			new Lock("ShedLock, MongoDB", "ShedLock", "MongoDB", false),
			new Lock("Spring Integration, PostgreSQL", "Spring Integration", "PostgreSQL", false),
			new Lock("Spring Integration, Redis", "Spring Integration", "Redis", false),
			new Lock("`pg_advisory_lock`", "`pg_advisory_lock`", "PostgreSQL", false),
			new Lock("etcd lease", "etcd's own lock", "etcd", false));

	private static final String FAILURES = """
			## Lost updates under failures

			We ran nine failure scenarios, such as a frozen instance, a broken connection, a crashed server and a
			failover. In each scenario, one instance reads the balance of an account under a lock, the failure strikes,
			and a second instance asks for the same lock to make a deposit. The first instance then writes its own
			deposit, even if its library has warned it that the lock is lost. An update is lost if a committed deposit
			is missing from the balance.

			With [fencing](guarantees.adoc#fencing), no library lost an update. Without fencing, every library lost
			some, including Quorum Lock.

			%s
			The last column counts the updates that were lost although the library had given no warning before the
			write. ShedLock is meant for scheduled tasks, and reports a failed renewal only to the log. The totals
			differ because a write that was refused is no update, and because not every scenario applies to every store.
			Three Redis nodes have no replica that could take over, so they met eight scenarios, and we measured them
			only with fencing. In the other rows, "Redis" is a single node.

			Other locks are sometimes available again sooner. After a crash of Redis or PostgreSQL, Quorum Lock waits
			before it grants new locks, whereas the others may grant one that is still held. When a holder dies, an
			advisory lock is free at once, but a lock of Quorum Lock is free only when its lease has expired.

			%s
			For MongoDB and etcd, add `-Dstores=mongodb-etcd`.
			""";

	private static final String OVERLOAD = """
			## A slow store and a burst of calls

			When the store stalled for up to two seconds, or took 300 ms for each request, no call failed in any
			library.

			In the burst, 5,000 threads asked for 5,000 different locks at the same moment, and a round trip to the
			store took 30 ms. All libraries had their default settings.

			%s
			On PostgreSQL, the other libraries need a connection from a pool of ten for each call. On etcd, Quorum Lock
			needs most of both processors, so calls can exceed the default wait time of 5 s on a busy machine. The
			calls for etcd's own lock could wait for a minute.

			The kind of machine and the versions were the same as for the failures, and `-Dworkloads=overload`
			measures only this section.
			""";

	private final ResultFile file = ResultFile.read("faults.md");

	private FaultResults() {
	}

	static String text() {
		FaultResults results = new FaultResults();
		return results.failures() + "\n" + results.overload();
	}

	/** Returns the lost updates of a row in all scenarios, such as "0 of 75". */
	static String lostUpdates(String row) {
		return new FaultResults().file.table(FIRST_LOSSES).cell(row, LOST);
	}

	private String failures() {
		Table first = this.file.table(FIRST_LOSSES);
		Table second = this.file.table("Lost updates" + SECOND);
		Stream<List<String>> rows = LOCKS.stream().map((lock) -> {
			Table table = first.rowNames().contains(lock.row()) ? first : second;
			ResultsPage.require((table.number(lock.row(), LOST) == 0) == lock.isFenced(),
					"updates are lost without fencing, and only then");
			return List.of(lock.library(), lock.store(), lock.isFenced() ? "yes" : "no", table.cell(lock.row(), LOST),
					table.cell(lock.row(), "Without a warning").replaceFirst(" of .*", ""));
		});
		String versions = String.join(", ", this.file.fact("Servers").replace(", one member of etcd", ""),
				this.file.fact("Clients").replaceFirst(", jetcd.*", ""), this.file.fact("Versions"));
		return FAILURES.formatted(ResultsPage
			.table(List.of("Library", "Store", "Fencing", "Lost updates", "Lost without a warning"), 3, rows),
				ResultsPage.source(this.file, versions));
	}

	private String overload() {
		for (String stores : List.of(OVERLOADED, SECOND)) {
			Table slow = this.file.table("Slow store" + stores);
			for (String column : List.of("Failed calls during the stalls", "Failed calls at 300 ms")) {
				ResultsPage.require(slow.rowNames().stream().allMatch((row) -> slow.number(row, column) == 0),
						"no call failed in any library");
			}
		}
		Table first = this.file.table("Burst" + OVERLOADED);
		Table second = this.file.table("Burst" + SECOND);
		Table distant = this.file.table("MongoDB and etcd in a distant burst");
		Stream<List<String>> rows = Stream.of(burst(first, "Quorum Lock, PostgreSQL", ""),
				burst(first, "ShedLock, PostgreSQL", ""), burst(first, "Spring Integration, PostgreSQL", ""),
				burst(first, "`pg_advisory_lock`", ""), burst(first, "Quorum Lock, 1 Redis", ""),
				burst(first, "ShedLock, Redis", ""), burst(first, "Spring Integration, Redis", ""),
				burst(first, "Redisson `RLock`", ""), burst(second, "Quorum Lock, MongoDB", ""),
				burst(second, "ShedLock, MongoDB", ""), burst(second, "Quorum Lock, etcd", ""),
				burst(second, "etcd lease", ""), burst(distant, "Quorum Lock, etcd", ", round trip of 50 ms"));
		return OVERLOAD.formatted(ResultsPage.table(List.of("Store", "Library", DURATION, FAILED), 2, rows));
	}

	private static List<String> burst(Table burst, String row, String remark) {
		Lock lock = LOCKS.stream().filter((each) -> each.row().equals(row)).findFirst().orElseThrow();
		return List.of(lock.store() + remark, lock.library(), burst.cell(row, DURATION),
				burst.cell(row, FAILED).replace(" of 5,000", ""));
	}

	/**
	 * A row of the table of lost updates.
	 *
	 * @param row its name in the result file
	 * @param library the name of the library on the page
	 * @param store where it keeps its locks
	 * @param isFenced whether the writes were fenced
	 */
	private record Lock(String row, String library, String store, boolean isFenced) {
	}

}
