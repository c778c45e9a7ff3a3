package io.quorumlock.benchmark.sidebyside;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.benchmark.Report;
import io.quorumlock.benchmark.Versions;
import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.sidebyside.Workload.Contestant;
import io.quorumlock.testkit.Programs;
import org.openjdk.jmh.results.IterationResult;
import org.openjdk.jmh.results.RunResult;
import org.openjdk.jmh.runner.Runner;
import org.openjdk.jmh.runner.RunnerException;
import org.openjdk.jmh.runner.options.ChainedOptionsBuilder;
import org.openjdk.jmh.runner.options.Options;
import org.openjdk.jmh.runner.options.OptionsBuilder;
import org.openjdk.jmh.runner.options.TimeValue;
import org.openjdk.jmh.runner.options.VerboseMode;
import org.openjdk.jmh.util.Statistics;

/**
 * Compares this library with others. All contestants take turns, round after round, so
 * that other load on the machine hits all of them.
 */
public final class SideBySide {

	/** The description of the method, for the top of the page. */
	public static final String METHOD = Explanations.METHOD;

	private static final int WARM_UP_SECONDS = 5;

	/** Many threads leave the compiler little of the processors, so it is done later. */
	private static final int CROWDED_WARM_UP_SECONDS = 10;

	/**
	 * How many times longer a round with writers is, which are too rare for a short one.
	 */
	private static final int READ_WRITE_FACTOR = 4;

	private static final String RATE = "Locks per second";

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
	 */
	public static void run(String ids, int rounds, double seconds, Report report) {
		List<String> known = Stream.of(Workload.values()).map(Workload::id).toList();
		List<String> selected = ids.isEmpty() ? known : List.of(ids.split(",", -1));
		if (!known.containsAll(selected)) {
			throw new IllegalArgumentException("Expected some of the workloads " + known + ", but got " + selected);
		}
		try (Nodes nodes = new Nodes()) {
			report.fact("Server", nodes.version());
			report.fact("Clients", Library.versions());
			report.fact("Rounds", "%d of %s s for each library, after a warm-up of %d s, or of %d s with many threads"
				.formatted(rounds, seconds, WARM_UP_SECONDS, CROWDED_WARM_UP_SECONDS));
			if (selected.stream().map(Workload::of).anyMatch(Workload::isOnRecords)) {
				report.fact("MongoDB and etcd", Versions.ofMongoDbAndEtcd());
			}
			SideBySide comparison = new SideBySide(rounds, seconds);
			for (String id : selected) {
				comparison.measure(Workload.of(id), nodes, report);
			}
		}
	}

	private void measure(Workload workload, Nodes nodes, Report report) {
		Optional<String> missing = workload.program().filter((program) -> Programs.find(program).isEmpty());
		if (missing.isPresent()) {
			report.omit(workload.title(), missing.get() + " is not installed");
			return;
		}
		Map<String, Map<String, List<Double>>> figures = new LinkedHashMap<>();
		if (workload == Workload.HELD) {
			for (Contestant contestant : workload.contestants()) {
				figures.put(contestant.label(), measureHeap(contestant, nodes));
				nodes.clear();
			}
		}
		else if (workload.isOnRecords()) {
			try (RecordServers servers = RecordServers.start(workload)) {
				measureInTurns(workload, (contestant) -> List.of(servers.uri()), figures);
			}
		}
		else {
			measureInTurns(workload, (contestant) -> nodes.uris(workload, contestant), figures);
			nodes.clear();
		}
		if (workload.hasRatios()) {
			addRatios(figures, workload.contestants().get(1).label());
		}
		report.table(workload.title(), note(workload, nodes.roundTripMillis()), "Library", figures);
	}

	/** Returns the text above the table of a workload. */
	static String note(Workload workload, double roundTripMillis) {
		String explanation = Explanations.of(workload);
		String roundTrip = String.format(Locale.ROOT, " The measured round trip was %.2f ms.", roundTripMillis);
		return (explanation.isEmpty() ? "" : explanation + "\n") + "Option: `-Dworkloads=" + workload.id() + "`."
				+ (workload.isFar() ? roundTrip : "") + "\n";
	}

	/** Within each round, in which the machine was the same for all. */
	private static void addRatios(Map<String, Map<String, List<Double>>> figures, String peer) {
		List<Double> base = figures.getOrDefault(peer, Map.of()).getOrDefault(RATE, List.of());
		figures.values()
			.forEach((row) -> row.put("Relative to " + peer,
					IntStream.range(0, base.size())
						.mapToObj((round) -> row.getOrDefault(RATE, base).get(round) / base.get(round))
						.toList()));
	}

	private void measureInTurns(Workload workload, Function<Contestant, List<String>> uris,
			Map<String, Map<String, List<Double>>> figures) {
		ExecutorService threads = Executors.newCachedThreadPool();
		try (Turns turns = new Turns()) {
			Map<String, CompletableFuture<RunResult>> runs = new LinkedHashMap<>();
			for (Contestant contestant : workload.contestants()) {
				Options options = speedOptions(workload, contestant, uris.apply(contestant))
					.measurementIterations(this.rounds)
					.addProfiler(Turns.Taker.class.getName())
					.jvmArgsPrepend(turns.jvmOption())
					.build();
				runs.put(contestant.label(), CompletableFuture.supplyAsync(() -> run(options), threads));
			}
			runs.forEach((label, run) -> figures.put(label,
					(workload == Workload.READ_WRITE) ? rateAndWriterWaits(run.join()) : speeds(workload, run.join())));
		}
		finally {
			threads.shutdown();
		}
	}

	private ChainedOptionsBuilder speedOptions(Workload workload, Contestant contestant, List<String> uris) {
		if (workload != Workload.READ_WRITE) {
			return options(PairBenchmark.class, workload, contestant, uris)
				.warmupIterations((workload.threads() > 1) ? CROWDED_WARM_UP_SECONDS : WARM_UP_SECONDS)
				.warmupTime(TimeValue.seconds(1));
		}
		// Each iteration lasts until its last writer is served, so the warm-up has only
		// one
		return options(ReadWriteBenchmark.class, workload, contestant, uris).addProfiler(WriterWaits.class.getName())
			.warmupIterations(1)
			.warmupTime(TimeValue.seconds(CROWDED_WARM_UP_SECONDS))
			.measurementTime(TimeValue.milliseconds(READ_WRITE_FACTOR * this.length.convertTo(TimeUnit.MILLISECONDS)));
	}

	private static Map<String, List<Double>> rateAndWriterWaits(RunResult run) {
		Collection<IterationResult> rounds = run.getAggregatedResult().getIterationResults();
		Map<String, List<Double>> figures = new LinkedHashMap<>();
		figures.put(RATE, rounds.stream().map((round) -> round.getPrimaryResult().getScore()).toList());
		for (String wait : List.of(WriterWaits.MEDIAN, WriterWaits.P99)) {
			figures.put(wait,
					rounds.stream()
						.map((round) -> Objects.requireNonNull(round.getSecondaryResults().get(wait)).getScore())
						.toList());
		}
		return figures;
	}

	private static Map<String, List<Double>> speeds(Workload workload, RunResult run) {
		List<Statistics> rounds = run.getAggregatedResult()
			.getIterationResults()
			.stream()
			.map((round) -> round.getPrimaryResult().getStatistics())
			.toList();
		Map<String, List<Double>> figures = new LinkedHashMap<>();
		figures.put(RATE, rounds.stream().map((nanos) -> workload.threads() * 1e9 / nanos.getMean()).toList());
		figures.put("Median time [ms]", rounds.stream().map((nanos) -> nanos.getPercentile(50) / 1e6).toList());
		figures.put("99th percentile [ms]", rounds.stream().map((nanos) -> nanos.getPercentile(99) / 1e6).toList());
		return figures;
	}

	/** Memory does not depend on the load of the machine, so one round is enough. */
	private Map<String, List<Double>> measureHeap(Contestant contestant, Nodes nodes) {
		RunResult run = run(
				options(HeldBenchmark.class, Workload.HELD, contestant, nodes.uris(Workload.HELD, contestant))
					.warmupIterations(0)
					.measurementIterations(1)
					.build());
		return Map.of("Heap for each held lock [bytes]",
				run.getSecondaryResults().values().stream().map((bytes) -> bytes.getScore()).toList());
	}

	private ChainedOptionsBuilder options(Class<?> benchmark, Workload workload, Contestant contestant,
			List<String> uris) {
		return new OptionsBuilder().include(benchmark.getName())
			.verbosity(VerboseMode.SILENT)
			.shouldFailOnError(true)
			.forks(1)
			.threads(workload.threads())
			.measurementTime(this.length)
			.jvmArgsAppend(Instances.jvmOptions(workload, contestant, uris));
	}

	private static RunResult run(Options options) {
		try {
			return new Runner(options).runSingle();
		}
		catch (RunnerException ex) {
			throw new IllegalStateException("A contestant has failed", ex);
		}
	}

}
