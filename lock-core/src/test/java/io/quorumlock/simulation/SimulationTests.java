package io.quorumlock.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.LongStream;

import io.quorumlock.quorum.engine.Mutant;
import io.quorumlock.quorum.engine.Production;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the production classes through histories with faults. Also runs variants with one
 * rule left out, which must be detected. {@code -Dhistories} sets the number of
 * histories, {@code -Dseed} the first one.
 */
@OpenEnded
public class SimulationTests {

	/** The default number of histories, in which each kind of trouble occurs. */
	private static final long SAMPLE = 25;

	private static final long HISTORIES = Long.getLong("histories", SAMPLE);

	private static final long FIRST_SEED = Cases.seed();

	private static final long MUTANT_HISTORIES = 2_000;

	private static final long LONG_SEARCH = 50;

	private static final int TRACE_LINES = 100;

	private static final SimulationReport report = new SimulationReport(FIRST_SEED);

	@AfterAll
	static void writeReport() throws IOException {
		report.write();
	}

	@Test
	void historiesBreakNothing() {
		report.starts();
		Simulation simulation = Simulation.runUntil(new Production(), FIRST_SEED, HISTORIES,
				(sum) -> HISTORIES < SAMPLE || hasRareEffects(sum));
		report.ran(simulation);
		assertThat(simulation.failures()).as(() -> describe(simulation)).isEmpty();
		// Fewer histories are run only to repeat a failure
		if (HISTORIES >= SAMPLE) {
			requireThatFaultsHadEffects(simulation);
		}
	}

	static boolean hasRareEffects(Simulation simulation) {
		return simulation.staleWritesRefused() > 0 && simulation.losses() > 0;
	}

	/** Histories in which nothing goes wrong would prove nothing. */
	public static void requireThatFaultsHadEffects(Simulation simulation) {
		assertThat(simulation.staleWritesRefused()).as("stale writes").isPositive();
		assertThat(simulation.losses()).as("lost leases").isPositive();
		assertThat(simulation.handOvers()).as("hand-overs").isPositive();
		assertThat(simulation.minSlackNanos()).as("the least slack").isPositive().isLessThan(Long.MAX_VALUE);
	}

	@Test
	void lateVoteOfOneNodeWhileTheOthersAreFreeBreaksNothing() {
		assertThat(Simulation.run(new Production(), 1798175444687L, 1).failures()).isEmpty();
	}

	@Test
	void quarantineJustAfterAJumpOfTheClockBreaksNothing() {
		assertThat(Simulation.run(new Production(), 1799101269734L, 1).failures()).isEmpty();
	}

	@Test
	void leaseOfARoleThatExpiresDuringTheDrainBreaksNothing() {
		assertThat(Simulation.run(new Production(), 990, 1).failures()).isEmpty();
	}

	@ParameterizedTest
	@MethodSource("io.quorumlock.quorum.engine.Mutant#all")
	@Tag("slow")
	@Tag("mutant")
	void mutantIsCaught(Mutant mutant) {
		report.caught(mutant.name(), requireCaught(mutant.name(), mutant, mutant.likelySeed()));
	}

	/**
	 * Searches for a history that notices a mutant, and returns how many it took. A
	 * change of the protocol changes the histories, so the search goes on if the likely
	 * one passes.
	 */
	public static long requireCaught(String name, Variant mutant, long likelySeed) {
		Simulation simulation = new Simulation(mutant);
		OptionalLong caughtBy = LongStream
			.concat(LongStream.of(likelySeed),
					LongStream.range(0, MUTANT_HISTORIES).filter((seed) -> seed != likelySeed))
			.filter((seed) -> simulation.run(seed) != null)
			.findFirst();
		assertThat(caughtBy).as("the history that noticed '%s', out of %d", name, simulation.histories()).isPresent();
		if (simulation.histories() > LONG_SEARCH) {
			System.out.printf("To save a search through %d histories, let the mutant '%s' begin with the seed %d%n",
					simulation.histories(), name, caughtBy.getAsLong());
		}
		return simulation.histories();
	}

	/**
	 * A few failures of each invariant, each with the fewest faults that still cause it,
	 * and the trace of the very first.
	 */
	public static String describe(Simulation simulation) {
		StringBuilder text = new StringBuilder();
		simulation.failures().forEach((invariant, failures) -> {
			text.append(invariant).append(", ").append(failures.size()).append(" times:");
			failures.stream().limit(3).forEach((failure) -> text.append(describe(simulation, failure)));
			text.append('\n');
		});
		Simulation.Failure first = simulation.failures().values().iterator().next().get(0);
		return text.append(trace(simulation, simulation.shrink(first))).toString();
	}

	private static String describe(Simulation simulation, Simulation.Failure failure) {
		return "\n  " + failure.violation().getMessage() + "\n    again: -Dhistories=1 -Dseed=" + failure.plan().seed()
				+ "\n    smallest: " + simulation.shrink(failure);
	}

	/** The end of the trace; all of it is written to a file. */
	private static String trace(Simulation simulation, Plan plan) {
		List<String> lines = simulation.trace(plan);
		Path file = Path.of("target", "simulation-" + plan.seed() + ".txt");
		try {
			Files.write(file, lines);
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return "The end of " + file.toAbsolutePath() + ":\n"
				+ String.join("\n", lines.subList(Math.max(0, lines.size() - TRACE_LINES), lines.size()));
	}

}
