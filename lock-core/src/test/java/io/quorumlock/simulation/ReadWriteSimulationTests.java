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
class ReadWriteSimulationTests {

	/** The default number of histories, in which each load occurs. */
	private static final long SAMPLE = 24;

	private static final long HISTORIES = Long.getLong("read-writes", SAMPLE);

	@Test
	void historiesBreakNothing() {
		requireNoFailure(Simulation.run(new ReadWriteHistories(), Cases.seed(), HISTORIES));
	}

	@Test
	void historiesAboutTheRollCallBreakNothing() {
		requireNoFailure(Simulation.run(new RollCallHistories() {

			@Override
			public ReadWriteLoad readWriteLoad(Plan plan) {
				return ReadWriteLoad.MIXED;
			}

		}, Cases.seed(), HISTORIES));
	}

	@ParameterizedTest
	@MethodSource("io.quorumlock.quorum.readwrite.ReadWriteMutant#all")
	@Tag("slow")
	@Tag("mutant")
	void mutantIsCaught(ReadWriteMutant mutant) {
		SimulationTests.requireCaught(mutant.toString(), mutant, mutant.likelySeed());
	}

	private static void requireNoFailure(Simulation simulation) {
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
