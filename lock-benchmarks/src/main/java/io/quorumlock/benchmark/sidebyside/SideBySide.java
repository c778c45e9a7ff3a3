package io.quorumlock.benchmark.sidebyside;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.benchmark.Report;
import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.sidebyside.Workload.Contestant;
import io.quorumlock.testkit.Programs;
import org.openjdk.jmh.results.Result;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;

/**
 * Compares this library with others. All contestants take turns, round after round, so
 * that other load on the machine hits all of them.
 */
public final class SideBySide {

	private static final int WARM_UP_SECONDS = 5;

	/** Many threads leave the compiler little of the processors, so it is done later. */
	private static final int CROWDED_WARM_UP_SECONDS = 15;

	private static final String RATE = "acquire and release [/s]";

	private final int rounds;

	private final TimeValue length;

	private SideBySide(int rounds, double seconds) {
		this.rounds = rounds;
		this.length = TimeValue.milliseconds((long) (1000 * seconds));
	}

	/**
	 * Measures workloads.
	 * @param ids which ones, separated by commas; empty for all
	 * @param rounds the number of rounds
	 * @param seconds the length of a measurement
	 * @param report receives the figures
	 * @throws RunnerException if a library fails
	 */
	public static void run(String ids, int rounds, double seconds, Report report) throws RunnerException {
		List<String> known = Stream.of(Workload.values()).map(Workload::id).toList();
		List<String> selected = ids.isEmpty() ? known : List.of(ids.split(",", -1));
		if (!known.containsAll(selected)) {
			throw new IllegalArgumentException("Expected some of the workloads " + known + ", but got " + selected);
		}
		try (Nodes nodes = new Nodes()) {
			report.fact("nodes", nodes.version());
			report.fact("clients", Library.versions());
			report.fact("distant nodes", "round trip of %.2f ms".formatted(nodes.roundTripMillis()));
			report.fact("rounds", "%d of %s s for each contestant, after %d s to warm up, or %d s with many threads"
				.formatted(rounds, seconds, WARM_UP_SECONDS, CROWDED_WARM_UP_SECONDS));
			SideBySide comparison = new SideBySide(rounds, seconds);
			for (String id : selected) {
				comparison.measure(Workload.of(id), nodes, report);
			}
		}
	}

	private void measure(Workload workload, Nodes nodes, Report report) throws RunnerException {
		if (workload.isOnMariaDb() && Programs.find("mariadbd").isEmpty()) {
			report.fact(workload.id(), "not measured, as MariaDB is not installed");
			return;
		}
		Map<String, Map<String, List<Double>>> figures = new LinkedHashMap<>();
		for (int round = 0; round < this.rounds; round++) {
			for (Contestant contestant : workload.contestants()) {
				Map<String, List<Double>> row = figures.computeIfAbsent(contestant.label(),
						(label) -> new LinkedHashMap<>());
				measure(workload, contestant, nodes)
					.forEach((figure, value) -> row.computeIfAbsent(figure, (key) -> new ArrayList<>()).add(value));
				nodes.clear();
			}
		}
		if (workload.isOnDatabase() || workload == Workload.PERMITS) {
			addRatios(figures, workload.contestants().get(1).label());
		}
		report.table(workload.title(), figures);
	}

	/** Within each round, in which the machine was the same for all. */
	private static void addRatios(Map<String, Map<String, List<Double>>> figures, String peer) {
		List<Double> base = figures.getOrDefault(peer, Map.of()).getOrDefault(RATE, List.of());
		figures.values()
			.forEach((row) -> row.put("ratio to " + peer,
					IntStream.range(0, base.size())
						.mapToObj((round) -> row.getOrDefault(RATE, base).get(round) / base.get(round))
						.toList()));
	}

	private Map<String, Double> measure(Workload workload, Contestant contestant, Nodes nodes) throws RunnerException {
		boolean held = (workload == Workload.HELD);
		int warmUp = (workload.threads() > 1) ? CROWDED_WARM_UP_SECONDS : WARM_UP_SECONDS;
		RunResult run = new Runner(new OptionsBuilder()
			.include((held ? HeldBenchmark.class : PairBenchmark.class).getName())
			.verbosity(VerboseMode.SILENT)
			.shouldFailOnError(true)
			.forks(1)
			.threads(workload.threads())
			.warmupIterations(held ? 0 : warmUp)
			.warmupTime(TimeValue.seconds(1))
			.measurementIterations(1)
			.measurementTime(this.length)
			.jvmArgsAppend(
					Instances.jvmOptions(workload, contestant.library(), nodes.uris(workload, contestant.nodes())))
			.build()).runSingle();
		Map<String, Double> figures = new LinkedHashMap<>();
		if (held) {
			run.getSecondaryResults()
				.values()
				.forEach((bytes) -> figures.put("heap per held lease [bytes]", bytes.getScore()));
			return figures;
		}
		Result<?> nanos = run.getPrimaryResult();
		figures.put(RATE, workload.threads() * 1e9 / nanos.getStatistics().getMean());
		figures.put("p50 [ms]", nanos.getStatistics().getPercentile(50) / 1e6);
		figures.put("p99 [ms]", nanos.getStatistics().getPercentile(99) / 1e6);
		return figures;
	}

}
