package io.quorumlock.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;

import org.jspecify.annotations.Nullable;

/**
 * Runs many histories and sums up their results.
 */
public final class Simulation {

	private static final long LONGEST_SEARCH = 3_000;

	private final Variant variant;

	private final Map<String, List<Failure>> failures = new TreeMap<>();

	private long histories;

	private long events;

	private long acquisitions;

	private long handOvers;

	private long losses;

	private long earlyEnds;

	private long staleWritesRefused;

	private long minSlackNanos = Long.MAX_VALUE;

	/**
	 * A simulation without histories.
	 * @param variant the classes that the histories run
	 */
	public Simulation(Variant variant) {
		this.variant = variant;
	}

	/**
	 * Runs the history of one seed.
	 * @param seed the seed
	 * @return the violation, {@code null} if there is none
	 */
	public @Nullable Violation run(long seed) {
		this.histories++;
		Plan plan = this.variant.plan(seed);
		try {
			History.Result result = this.variant.run(plan, Trace.OFF);
			this.events += result.events();
			this.acquisitions += result.acquisitions();
			this.handOvers += result.handOvers();
			this.losses += result.losses();
			this.earlyEnds += result.earlyEnds();
			this.staleWritesRefused += result.staleWritesRefused();
			this.minSlackNanos = Math.min(this.minSlackNanos, result.minSlackNanos());
			return null;
		}
		catch (Violation violation) {
			this.failures.computeIfAbsent(violation.invariant(), (key) -> new ArrayList<>())
				.add(new Failure(plan, violation));
			return violation;
		}
	}

	/**
	 * Runs histories on all processors.
	 * @param variant what the histories run
	 * @param from the first seed
	 * @param count how many histories
	 * @return the sum of all
	 */
	public static Simulation run(Variant variant, long from, long count) {
		int threads = Runtime.getRuntime().availableProcessors();
		return IntStream.range(0, threads).parallel().mapToObj((thread) -> {
			Simulation part = new Simulation(variant);
			for (long seed = from + thread; seed < from + count; seed += threads) {
				part.run(seed);
			}
			return part;
		}).reduce(new Simulation(variant), Simulation::plus);
	}

	/**
	 * Runs a sample of histories, and further samples until they have met what a test
	 * needs. With some seeds, the first sample lacks a rare event, such as a lost lease.
	 * The search also ends at a failure, and after {@value #LONGEST_SEARCH} histories.
	 * @param variant what the histories run
	 * @param from the first seed
	 * @param count the number of histories in a sample
	 * @param isEnough whether the histories so far have met what the test needs
	 * @return the sum of all samples
	 */
	public static Simulation runUntil(Variant variant, long from, long count, Predicate<Simulation> isEnough) {
		Simulation sum = run(variant, from, count);
		while (sum.failures.isEmpty() && sum.histories < LONGEST_SEARCH && !isEnough.test(sum)) {
			sum = sum.plus(run(variant, from + sum.histories, count));
		}
		return sum;
	}

	private Simulation plus(Simulation other) {
		Simulation sum = new Simulation(this.variant);
		for (Simulation each : List.of(this, other)) {
			each.failures
				.forEach((key, list) -> sum.failures.computeIfAbsent(key, (ignored) -> new ArrayList<>()).addAll(list));
			sum.histories += each.histories;
			sum.events += each.events;
			sum.acquisitions += each.acquisitions;
			sum.handOvers += each.handOvers;
			sum.losses += each.losses;
			sum.earlyEnds += each.earlyEnds;
			sum.staleWritesRefused += each.staleWritesRefused;
			sum.minSlackNanos = Math.min(sum.minSlackNanos, each.minSlackNanos);
		}
		return sum;
	}

	/**
	 * Removes one fault after the other while the history still fails.
	 * @param failure a history that fails
	 * @return the smallest plan found
	 */
	public Plan shrink(Failure failure) {
		Plan smallest = failure.plan();
		for (Fault fault : Fault.values()) {
			if (smallest.has(fault) && breaks(smallest.without(fault))) {
				smallest = smallest.without(fault);
			}
		}
		return smallest;
	}

	/**
	 * Runs a history again, with a trace.
	 * @param plan its plan
	 * @return the trace, line by line
	 */
	List<String> trace(Plan plan) {
		Trace trace = new Trace();
		try {
			this.variant.run(plan, trace);
		}
		catch (Violation violation) {
			trace.end(violation.getMessage());
		}
		return trace.lines();
	}

	/**
	 * The failures, by invariant.
	 * @return the failures, empty if there are none
	 */
	public Map<String, List<Failure>> failures() {
		return this.failures;
	}

	/**
	 * How many histories were run.
	 * @return their number
	 */
	public long histories() {
		return this.histories;
	}

	/**
	 * How many events the histories were made of.
	 * @return the sum over all histories
	 */
	public long events() {
		return this.events;
	}

	/**
	 * How often a lock was granted.
	 * @return the sum over all histories
	 */
	public long acquisitions() {
		return this.acquisitions;
	}

	/**
	 * How often the next holder of a lock was another instance.
	 * @return the sum over all histories
	 */
	public long handOvers() {
		return this.handOvers;
	}

	/**
	 * How often a lease was lost.
	 * @return the sum over all histories
	 */
	public long losses() {
		return this.losses;
	}

	/**
	 * How often a guarded register refused a stale write.
	 * @return the sum over all histories
	 */
	public long staleWritesRefused() {
		return this.staleWritesRefused;
	}

	/**
	 * The least time between a deadline and the first instant at which a majority could
	 * have granted again.
	 * @return nanoseconds
	 */
	public long minSlackNanos() {
		return this.minSlackNanos;
	}

	/** Returns how often a roll call has ended a quarantine. */
	public long earlyEnds() {
		return this.earlyEnds;
	}

	private boolean breaks(Plan plan) {
		try {
			this.variant.run(plan, Trace.OFF);
			return false;
		}
		catch (Violation violation) {
			return true;
		}
	}

	/**
	 * A history that broke an invariant.
	 *
	 * @param plan its plan
	 * @param violation the violation
	 */
	public record Failure(Plan plan, Violation violation) {

	}

}
