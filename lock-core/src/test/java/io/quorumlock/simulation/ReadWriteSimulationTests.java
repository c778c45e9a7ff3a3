package io.quorumlock.simulation;

import io.quorumlock.quorum.readwrite.ReadWriteMutant;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs readers and writers through histories with faults. {@code -Dread-writes} sets the
 * number of histories, and {@code -Dseed} the first one.
 */
@OpenEnded
@Tag("gate")
class ReadWriteSimulationTests {

	/** The default number of histories, in which each load occurs. */
	private static final long SAMPLE = 24;

	private static final long HISTORIES = Long.getLong("read-writes", SAMPLE);

	@Test
	void historiesBreakNothing() {
		requireNoFailure(new ReadWriteHistories());
	}

	@Test
	void historiesAboutTheRollCallBreakNothing() {
		requireNoFailure(new RollCallHistories() {

			@Override
			public ReadWriteLoad readWriteLoad(Plan plan) {
				return ReadWriteLoad.MIXED;
			}

		});
	}

	@ParameterizedTest
	@MethodSource("io.quorumlock.quorum.readwrite.ReadWriteMutant#all")
	@Tag("slow")
	@Tag("mutant")
	void mutantIsCaught(ReadWriteMutant mutant) {
		SimulationTests.requireCaught(mutant.toString(), mutant, mutant.likelySeed());
	}

	private static void requireNoFailure(Variant variant) {
		Simulation simulation = Simulation.runUntil(variant, Cases.seed(), HISTORIES,
				(sum) -> HISTORIES < SAMPLE || sum.losses() > 0);
		System.out.printf(
				"Readers and writers: %d histories from the seed %d, %d events, %d early ends, %d lost leases%n",
				simulation.histories(), Cases.seed(), simulation.events(), simulation.earlyEnds(), simulation.losses());
		assertThat(simulation.failures())
			.as(() -> SimulationTests.describe(simulation).replace("-Dhistories=", "-Dread-writes="))
			.isEmpty();
		if (HISTORIES >= SAMPLE) {
			assertThat(simulation.losses()).as("lost leases").isPositive();
		}
	}

}
