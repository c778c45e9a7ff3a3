package io.quorumlock.benchmark.load;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.util.Assert;

/**
 * Lets the contestants of a table take turns, round after round, so that other load on
 * the machine hits all of them.
 *
 * @param rounds the number of rounds that count
 * @param length the length of a turn
 */
public record Turns(int rounds, Duration length) {

	/** The description of the warm-up, for the top of a page. */
	public static final String WARM_UP = """
			Before each table, every library warms up until the JIT compiler has worked for less than 5 % of two
			seconds in a row. A new JVM first does so with four threads and a local store, so that it also
			compiles the code that a slow workload seldom calls.
			""";

	/** More threads would leave the compiler too little of the processors. */
	public static final int WARM_UP_THREADS = 4;

	private static final double QUIET_SHARE = 0.05;

	private static final int QUIET_SECONDS = 2;

	private static final int MAX_WARM_UP_SECONDS = 180;

	private static final Logger logger = LoggerFactory.getLogger(Turns.class);

	/** Runs the entries in turn, each until the compiler of its JVM is quiet. */
	public static void warmUp(List<Entry> entries) {
		Map<Entry, Integer> quietSeconds = new HashMap<>();
		List<Entry> cold = new ArrayList<>(entries);
		for (int second = 0; !cold.isEmpty(); second++) {
			Assert.state(second < MAX_WARM_UP_SECONDS, () -> "The JIT compiler is still busy for " + cold.get(0).label()
					+ ". Run the benchmark on a machine that is otherwise idle");
			cold.removeIf((entry) -> {
				boolean isQuiet = entry.run().apply(Duration.ofSeconds(1)).compilerShare() < QUIET_SHARE;
				quietSeconds.put(entry, isQuiet ? quietSeconds.getOrDefault(entry, 0) + 1 : 0);
				return quietSeconds.getOrDefault(entry, 0) == QUIET_SECONDS;
			});
		}
	}

	/** Warms the entries up, and measures them. Each round begins with another entry. */
	public Standings measure(List<Entry> entries) {
		long begun = System.nanoTime();
		warmUp(entries);
		logger.info("The warm-up took {} s", Duration.ofNanos(System.nanoTime() - begun).toSeconds());
		Map<String, List<Round>> results = new LinkedHashMap<>();
		entries.forEach((entry) -> results.put(entry.label(), new ArrayList<>()));
		List<Entry> order = new ArrayList<>(entries);
		for (int round = 0; round < this.rounds; round++) {
			for (Entry entry : order) {
				Objects.requireNonNull(results.get(entry.label())).add(entry.run().apply(this.length));
			}
			Collections.rotate(order, -1);
		}
		return new Standings(results);
	}

	/** Returns the number and the length of the rounds, for the facts of a page. */
	public String describe() {
		return String.format(Locale.ROOT, "%d of %.1f s for each library", this.rounds, this.length.toMillis() / 1e3);
	}

}
