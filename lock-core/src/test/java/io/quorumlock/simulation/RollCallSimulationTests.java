package io.quorumlock.simulation;

import io.quorumlock.quorum.engine.WithRollCall;
import io.quorumlock.quorum.rollcall.RollCallMutant;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the roll call through histories with faults, and with one rule left out at a time.
 * {@code -Droll-calls} sets the number of histories, and {@code -Dseed} the first one.
 */
@OpenEnded
class RollCallSimulationTests {

	private static final long SAMPLE = 100;

	private static final long HISTORIES = Long.getLong("roll-calls", SAMPLE);

	/** A history with queues, permits and roles costs as much as this many short ones. */
	private static final long WEIGHT = 100;

	@Test
	void restartJustAfterTheLongestGuardWasLostBreaksNothing() {
		assertThat(Simulation.run(new RollCallHistories(), 1799101274632L, 1).failures()).isEmpty();
	}

	@Test
	void historiesBreakNothing() {
		// Only about one in 150 of these short histories has a stale write
		Simulation simulation = Simulation.runUntil(new RollCallHistories(), Cases.seed(), HISTORIES,
				(sum) -> HISTORIES < SAMPLE || SimulationTests.hasRareEffects(sum));
		System.out.printf("Roll call: %d histories from the seed %d, %d grants, %d early ends, %d lost leases%n",
				simulation.histories(), Cases.seed(), simulation.acquisitions(), simulation.earlyEnds(),
				simulation.losses());
		assertThat(simulation.failures()).as(() -> describe(simulation)).isEmpty();
		if (HISTORIES >= SAMPLE) {
			assertThat(simulation.earlyEnds()).as("early ends").isGreaterThan(simulation.histories() / 4);
			SimulationTests.requireThatFaultsHadEffects(simulation);
		}
	}

	@Test
	void historiesWithQueuesPermitsAndRolesBreakNothing() {
		Simulation simulation = Simulation.run(new WithRollCall(), Cases.seed(), Math.max(2, HISTORIES / WEIGHT));
		assertThat(simulation.failures()).as(() -> describe(simulation)).isEmpty();
	}

	@ParameterizedTest
	@MethodSource("io.quorumlock.quorum.rollcall.RollCallMutant#all")
	@Tag("slow")
	@Tag("mutant")
	void mutantIsCaught(RollCallMutant mutant) {
		SimulationTests.requireCaught(mutant.toString(), mutant, mutant.likelySeed());
	}

	private static String describe(Simulation simulation) {
		return SimulationTests.describe(simulation).replace("-Dhistories=", "-Droll-calls=");
	}

}
