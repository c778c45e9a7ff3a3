package io.quorumlock.benchmark;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.openjdk.jmh.profile.GCProfiler;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;

/** Runs the JMH benchmarks that measure a single call of this library. */
final class SingleCalls {

	private static final String TITLE = "Redis and a store in memory, single calls of Quorum Lock";

	private static final String NOTE = """
			These rows are JMH benchmarks of Quorum Lock alone, each with its own warm-up and rounds. The store in
			memory answers on the calling thread, so its rows show what the library costs without any network. The
			rows with observations have a Micrometer handler that does nothing.

			Option: `-Dbenchmark=` with the name of a benchmark, such as `-Dbenchmark=Replica`.
			""";

	/** What each benchmark measures, by its class and method. */
	private static final Map<String, String> CALLS = Map.ofEntries(
			Map.entry("AnnotationBenchmark.distributedLock", "In memory: an empty method with `@DistributedLock`"),
			Map.entry("AnnotationBenchmark.leaderOnly", "In memory: an empty method with `@LeaderOnly`"),
			Map.entry("AnnotationBenchmark.nestedLock",
					"In memory: an empty method whose lock the caller already holds"),
			Map.entry("AnnotationBenchmark.plain", "For comparison: an empty method behind a proxy that does nothing"),
			Map.entry("GateBenchmark.bothClocks", "For comparison: reading both clocks of the machine"),
			Map.entry("GateBenchmark.isLeader", "In memory: asking whether this instance leads"),
			Map.entry("GateBenchmark.permit", "In memory: beginning and ending work as the leader"),
			Map.entry("ObservedAnnotationBenchmark.distributedLock",
					"In memory, with observations: `@DistributedLock`"),
			Map.entry("ObservedAnnotationBenchmark.leaderOnly", "In memory, with observations: `@LeaderOnly`"),
			Map.entry("ObservedAnnotationBenchmark.nestedLock",
					"In memory, with observations: a lock that is already held"),
			Map.entry("ObservedAnnotationBenchmark.plain",
					"For comparison, with observations: a proxy that does nothing"),
			Map.entry("HandOverBenchmark.handOver",
					"Redis, about 1 ms away: from a release until a waiting instance has the lock"),
			Map.entry("HandOverBenchmark.ping", "For comparison: a `PING` to that Redis after the same pause"),
			Map.entry("ReplicaBenchmark.confirmed", "Redis: a locked call that a replica has to confirm"),
			Map.entry("ReplicaBenchmark.unconfirmed", "Redis: a locked call that does not wait for the replica"));

	private SingleCalls() {
	}

	/**
	 * Measures, and adds one table to the report.
	 * @param selection a regular expression for the names of the benchmarks
	 */
	static void run(String selection, Report report) throws RunnerException {
		Map<String, Map<String, List<Double>>> rows = new LinkedHashMap<>();
		for (RunResult result : new Runner(
				new OptionsBuilder().include(selection).addProfiler(GCProfiler.class).shouldFailOnError(true).build())
			.run()) {
			String name = result.getParams().getBenchmark().replaceFirst(".*\\.(\\w+\\.\\w+)", "$1");
			rows.put(CALLS.getOrDefault(name, "Another call") + " (`" + name + "`)",
					Map.of("Median time [ns]", List.of(result.getPrimaryResult().getStatistics().getPercentile(50))));
		}
		report.table(TITLE, NOTE, "Call", rows);
	}

}
