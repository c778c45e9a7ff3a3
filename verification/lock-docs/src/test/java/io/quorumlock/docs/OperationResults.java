package io.quorumlock.docs;

import java.time.Duration;

import io.quorumlock.docs.ResultFile.Table;

/**
 * The sections of {@link ResultsPage} on sizing, on many instances and on overhead.
 */
final class OperationResults {

	private static final String SIZING = """
			## Sizing

			### A call on PostgreSQL

			One instance made calls with UUIDs as keys on PostgreSQL 14, and waited for each release
			(`-Dworkloads=call-sizes`). A call adds rows only if its key is new. The sizes include the indexes, and the
			WAL has no images of full pages.

			%s
			At 100 new keys a second, the rows of fenced transactions therefore take about %s GB. With ten million
			old rows and fenced transactions beside it, the cleanup deleted %s of them a second on PostgreSQL,
			and %s on MariaDB (`-Dworkloads=fence-cleanup`).

			After 1,000 calls for one lock under an open snapshot, a fenced transaction took %s times as long as
			usual, and a writer %s times as long (`-Dworkloads=open-snapshot`).

			### Memory on Redis

			With UUIDs as keys, a lock takes %s bytes on a Redis server until at least a minute after its release, and
			`FencedRedis` needs %s bytes for the highest token of a key (`-Dworkloads=redis-memory`). At 100 new keys a
			second, the tokens of a week take %s GB.

			### Thousands of jobs

			Three instances in one JVM each passed the same empty tasks to `Jobs.schedule`, and had one scheduler
			thread (`-Dworkloads=many-jobs`). The library recorded the jobs in the store in the background, and then
			all jobs were due at once. The calls and the heap are those of one instance. The heap was measured after
			one run, and grows with the history.

			%s
			Meanwhile, one instance took 100 other locks a second, none of which failed. The last column has their
			99th percentile before the jobs were scheduled, while they were recorded, and while they ran.
			""";

	private static final String FLEET = """
			## Many instances

			The table shows the traffic in both directions, with the default settings (`-Dworkloads=fleet-traffic`).
			The figures for a start cover all instances in the next three seconds on Redis, and five on PostgreSQL.
			They include the routine work of the idle instances, and vary widely.

			%s
			[Recovery](#recovery) has the time without locks after a crash of the store.
			""";

	private static final String OVERHEAD = """
			## Overhead

			### Refreshing JPA entities

			The table compares the medians of a transaction with and without the refresh, on a local PostgreSQL
			(`-Dworkloads=entity-refresh`). The cost depends on how many entities of one type the caller has loaded.

			%s
			### Checking the votes on Redis

			Two instances each held 10,000 locks on three Redis servers of their own, and only one checked its votes
			(`-Dworkloads=vote-checks`). They took short locks in turn for 90 seconds, and were then idle for a minute.
			The cost grows with the number of held locks, and falls with a longer lease time.

			%s
			### Bringing a node in sync

			One of three Redis servers was emptied, while one thread took 500 locks a second (`-Dworkloads=node-sync`).
			Each saved value had 100 bytes, and the time includes the quarantine. The copying takes longer with distant
			nodes, and its requests grow with the square of their number. The node is in sync when the copying has
			ended and one restart guard has passed.
			""";

	private static final String TOKEN = "Token of `FencedRedis`";

	private static final double KEYS_OF_A_WEEK = 100.0 * Duration.ofDays(7).toSeconds();

	private final ResultFile file = ResultFile.read("operation.md");

	private OperationResults() {
	}

	static String text() {
		return new OperationResults().sections();
	}

	private String sections() {
		return String.join("\n",
				SIZING.formatted(table("call-sizes"), gigabytesOfAWeek(bytesOfFenceRow()),
						figure("fence-cleanup", "PostgreSQL"), figure("fence-cleanup", "MariaDB"),
						figure("open-snapshot", "Lock with a fenced transaction"),
						figure("open-snapshot", "Writer with a fenced transaction"),
						figure("redis-memory", "Released lock"), figure("redis-memory", TOKEN),
						gigabytesOfAWeek(this.file.table("redis-memory").number(TOKEN, "Bytes for each key")),
						table("many-jobs")),
				FLEET.formatted(table("fleet-traffic")),
				OVERHEAD.formatted(table("entity-refresh"), table("vote-checks")), table("node-sync"),
				ResultsPage.source(this.file, "those of the build and of `.ci/install`"));
	}

	private double bytesOfFenceRow() {
		Table table = this.file.table("call-sizes");
		String cell = table.wholeCell("Lock with a fenced transaction", "Rows for a week");
		return 1000 * Double.parseDouble(cell.replaceFirst(".*\\((.+) kB\\)", "$1"));
	}

	private static long gigabytesOfAWeek(double bytesOfKey) {
		return Math.round(bytesOfKey * KEYS_OF_A_WEEK / 1e9);
	}

	private String table(String workload) {
		Table table = this.file.table(workload);
		return ResultsPage.table(table.columns(), 1, table.rows().stream());
	}

	private String figure(String workload, String row) {
		Table table = this.file.table(workload);
		return table.cell(row, table.columns().get(1));
	}

}
