package io.quorumlock.docs;

import java.util.LongSummaryStatistics;

import io.quorumlock.docs.ResultFile.Table;

/**
 * The section of {@link ResultsPage} on the time without locks. Most of its figures are
 * copied from the output of the commands that it names.
 */
final class RecoveryResults {

	private static final String TEXT = """
			## Recovery

			The table shows for how long no new lock was granted, with the default settings. [Guarantees and
			limits](guarantees.adoc#recovery-times) says when the short times apply, and covers the other events.

			| Store | Event | Time without new locks [s] |
			| --- | --- | ---: |
			| Redis | The server is restarted or flushed, or a replica takes over its address. | 2.1 to 2.6 |
			| Redis | The primary fails, and a Sentinel promotes a replica. | 3.1 |
			| Three Redis servers | All servers are restarted, ten seconds apart. | 0.2 |
			| PostgreSQL | The server crashes. | 2.4 |
			| PostgreSQL | A standby server takes over. | 1.8 |
			| Redis | The server loses its data, and the roll call cannot help. | 30.1 to 30.2 |
			| PostgreSQL, 100 instances | The server crashes. | 9 to 15 |
			| Redis, 100 instances | The server crashes. | 2 |
			| MongoDB | The primary freezes. | %d to %d |

			Most times are from one run each, in which three instances with two callers each competed for one lock.
			They count from the moment at which the server accepted connections again. This test prints them:

			```
			mvn -q -pl :lock-applications -am test -Dtest=RecoveryTimeTests
			```

			The time for a replica under the same address comes from the [failure
			scenarios](#lost-updates-under-failures), and counts from the kill of the primary. The times for 100
			instances come from three runs of `.ci/deep fleet`, in which the instances and the server share two cores.
			The range for MongoDB covers %d elections, and counts from the freeze until the leases of five instances
			were renewed again (`-Dworkloads=frozen-primary`).
			""";

	private RecoveryResults() {
	}

	static String text() {
		Table elections = ResultFile.read("operation.md").table("frozen-primary");
		LongSummaryStatistics pauses = elections.rowNames()
			.stream()
			.mapToLong((election) -> Math.round(elections.number(election, "Pause [s]")))
			.summaryStatistics();
		return TEXT.formatted(pauses.getMin(), pauses.getMax(), pauses.getCount());
	}

}
