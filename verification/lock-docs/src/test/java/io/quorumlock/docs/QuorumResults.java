package io.quorumlock.docs;

import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.docs.ResultFile.Table;

/** The section of {@link ResultsPage} on an annotated method with several Redis nodes. */
final class QuorumResults {

	private static final String OURS = "Quorum Lock";

	private static final String BARE = "Bare Redlock";

	private static final String RATE = "Calls per second";

	private static final String SHARE = "Relative to the bare Redlock";

	private static final String LONE = "3 nodes, 1 thread";

	private static final List<String> HEALTHY = List.of(LONE, "3 nodes, 16 threads", "5 nodes, 1 thread",
			"5 nodes, 16 threads", "3 nodes, 1 thread that pauses");

	private static final List<String> FAULTS = List.of("1 of 3 nodes is slow, 1 thread",
			"1 of 3 nodes is frozen, 1 thread", "1 of 3 nodes is dead, 1 thread");

	private static final String TEXT = """
			## The Redis quorum

			Threads call an empty method with `@DistributedLock`, each time with a new key, and a round trip to each
			node takes 1 ms. The *bare Redlock* sends `SET NX PX` to all nodes at once with Lettuce, and waits for a
			majority. It has no fencing token, no renewal, and no protection against a node that restarts.
			The table shows the calls per second, as the median of several rounds. The brackets hold the median of
			each round's ratio to the bare Redlock, which can differ from the ratio of the two medians.

			%s
			For the thread that pauses for 2 ms between its calls, the brackets compare the median times of a call.
			A slow node needs 100 ms more for each round trip. No call failed.

			A single caller of Quorum Lock is slower than the bare Redlock, because its script does more than
			`SET`. On three nodes, a call also cost the application %s µs of processor time and %s kB of
			allocation, against %s µs and %s kB. Concurrent callers share their requests to a node, which makes up
			for some of that on three nodes, and for more than that on five.

			Redisson's `RedissonRedLock`, which is deprecated, asks one node after the other and waits for its
			release. For the rows with a failed node, it has a timeout of 50 ms and no retries, because it is far
			slower there with its defaults.

			%s""";

	private final ResultFile file = ResultFile.read("quorum.md");

	private QuorumResults() {
	}

	static String text() {
		return new QuorumResults().section();
	}

	/**
	 * Returns the calls per second of this library, of Redisson and of the bare Redlock.
	 */
	static List<String> rates(String situation) {
		Table table = new QuorumResults().file.table(situation);
		return List.of(table.cell(OURS, RATE), table.cell(redisson(situation), RATE), table.cell(BARE, RATE));
	}

	private String section() {
		Table lone = this.file.table(LONE);
		ResultsPage.require(lone.number(OURS, SHARE) < 1, "slower than the bare Redlock");
		ResultsPage.require(this.file.table("3 nodes, 16 threads").number(OURS, SHARE) < 1, "some of that on three");
		ResultsPage.require(this.file.table("5 nodes, 16 threads").number(OURS, SHARE) > 1, "more than that on five");
		String versions = String.join(", ", this.file.fact("Server"), "Spring Boot " + this.file.fact("Spring Boot"),
				this.file.fact("Clients"));
		return TEXT.formatted(
				ResultsPage.table(List.of("Situation", "**" + OURS + "**", "Redisson", BARE), 1,
						Stream.concat(HEALTHY.stream(), FAULTS.stream()).map(this::row)),
				lone.cell(OURS, "Processor time [µs]"), lone.cell(OURS, "Allocation [kB]"),
				lone.cell(BARE, "Processor time [µs]"), lone.cell(BARE, "Allocation [kB]"),
				ResultsPage.source(this.file, versions));
	}

	private List<String> row(String situation) {
		Table table = this.file.table(situation);
		ResultsPage.require(table.rowNames().stream().allMatch((row) -> table.number(row, "Failed calls") == 0),
				"no call failed");
		return List.of(situation, cell(table, OURS), cell(table, redisson(situation)), table.cell(BARE, RATE));
	}

	private static String cell(Table table, String library) {
		return table.cell(library, RATE) + " (" + table.cell(library, SHARE) + ")";
	}

	private static String redisson(String situation) {
		return FAULTS.contains(situation) ? "Redisson, tuned" : "Redisson";
	}

}
