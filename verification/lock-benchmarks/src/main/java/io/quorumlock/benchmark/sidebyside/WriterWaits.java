package io.quorumlock.benchmark.sidebyside;

import java.util.Collection;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.IterationParams;
import org.openjdk.jmh.profile.InternalProfiler;
import org.openjdk.jmh.results.AggregationPolicy;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.ScalarResult;
import org.openjdk.jmh.util.ListStatistics;

/**
 * Reports for each iteration how long its writers waited for the lock. JMH's own samples
 * would mix the writers with the readers, and would include the release.
 */
public final class WriterWaits implements InternalProfiler {

	static final String MEDIAN = "Median wait of a writer [ms]";

	static final String P99 = "99th percentile of that wait [ms]";

	private static final Queue<Long> waits = new ConcurrentLinkedQueue<>();

	static void add(long nanos) {
		waits.add(nanos);
	}

	@Override
	public String getDescription() {
		return "Reports how long writers wait";
	}

	@Override
	public void beforeIteration(BenchmarkParams benchmark, IterationParams iteration) {
		waits.clear();
	}

	@Override
	@SuppressWarnings("rawtypes")
	public Collection<? extends Result> afterIteration(BenchmarkParams benchmark, IterationParams iteration,
			IterationResult result) {
		ListStatistics millis = new ListStatistics();
		waits.forEach((nanos) -> millis.addValue(nanos / 1e6));
		return List.of(new ScalarResult(MEDIAN, millis.getPercentile(50), "ms", AggregationPolicy.AVG),
				new ScalarResult(P99, millis.getPercentile(99), "ms", AggregationPolicy.AVG));
	}

}
