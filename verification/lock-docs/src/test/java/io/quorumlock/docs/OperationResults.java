package io.quorumlock.docs;

import io.quorumlock.docs.ResultFile.Table;

/**
 * The sections of {@link ResultsPage} on sizing, on many instances and on overhead.
 */
final class OperationResults {

	private static final String SIZING = """
			## Sizing

			### A call on PostgreSQL

			One instance with the default settings made calls with UUIDs as keys on PostgreSQL 14
			(`-Dworkloads=call-sizes`). A call adds rows only if its key is new. The sizes include the indexes, and the
			WAL has no images of full pages.

			%s
			At 100 new keys a second, the rows of fenced transactions therefore take about 12 GB. With ten million
			old rows and fenced transactions beside it, the cleanup deleted about %s of them a second on PostgreSQL,
			and %s on MariaDB (`-Dworkloads=fence-cleanup`).

			After 1,000 calls for one lock under an open snapshot, a fenced transaction took %s times as long as
			usual, and a writer %s times as long (`-Dworkloads=open-snapshot`).

			### Memory on Redis

			As a rule of thumb, a lock takes 150 bytes on a Redis server until a minute after its release.
			`FencedRedis` needs about %s bytes for the highest token of a key with a UUID
			(`-Dworkloads=fenced-values`). At 100 new keys a second, the tokens of a week take 16 GB.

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
			The command `.ci/deep fleet` takes a hundred instances through a rolling update and a crash of their
			store. [Recovery](#recovery) has their time without locks.
			""";

	private static final String OVERHEAD = """
			## Overhead

			### Refreshing JPA entities

			The table compares the medians of a transaction with and without the refresh, on a local PostgreSQL
			(`-Dworkloads=entity-refresh`). The cost depends on how many entities of one type the caller has loaded.
			Without the refresh, a locked call took 1.0 to 1.6 ms.

			%s
			### Checking the votes on Redis

			Two instances each held 10,000 locks on three Redis servers of their own, and only one checked its votes
			(`-Dworkloads=vote-checks`). They took short locks in turn for 90 seconds, and were then idle for a minute.
			The cost grows with the number of held locks, and falls with a longer lease time.

			%s
			### Bringing a node in sync

			One of three Redis servers was emptied, while one thread took 500 locks a second (`-Dworkloads=node-sync`).
			Each saved value had 100 bytes, and the time includes the quarantine. The copying takes longer with distant
			nodes, and its requests grow with the square of their number.
			""";

	private final ResultFile file = ResultFile.read("operation.md");

	private OperationResults() {
	}

	static String text() {
		return new OperationResults().sections();
	}

	private String sections() {
		return String.join("\n",
				SIZING.formatted(table("call-sizes"), figure("fence-cleanup", "PostgreSQL"),
						figure("fence-cleanup", "MariaDB"), figure("open-snapshot", "Lock with a fenced transaction"),
						figure("open-snapshot", "Writer with a fenced transaction"), figure("fenced-values", "Redis"),
						table("many-jobs")),
				FLEET.formatted(table("fleet-traffic")),
				OVERHEAD.formatted(table("entity-refresh"), table("vote-checks")), table("node-sync"));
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
