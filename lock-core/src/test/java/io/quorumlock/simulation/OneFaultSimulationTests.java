package io.quorumlock.simulation;

import io.quorumlock.quorum.sync.LossMutant;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Lets one server after the other fail under load, which no caller may notice.
 * {@code -Done-faults} sets the number of histories, and {@code -Dseed} the first one.
 */
@OpenEnded
class OneFaultSimulationTests {

	private static final long HISTORIES = Long.getLong("one-faults", Cases.count(8, 400));

	@Test
	void historiesBreakNothing() {
		Simulation simulation = Simulation.run(new OneFaultHistories(), Cases.seed(), HISTORIES);
		System.out.printf("One fault: %d histories from the seed %d, %d grants%n", simulation.histories(), Cases.seed(),
				simulation.acquisitions());
		assertThat(simulation.failures()).as(() -> describe(simulation)).isEmpty();
		assertThat(simulation.acquisitions()).isGreaterThan(100 * HISTORIES);
	}

	@ParameterizedTest
	@ValueSource(longs = { 130, 215, 1799103989166L, 1799477782204L, 1799477782305L })
	void lossJustAfterAnotherServerIsBackBreaksNothing(long seed) {
		assertThat(Simulation.run(new OneFaultHistories(), seed, 1).failures()).isEmpty();
	}

	@ParameterizedTest
	@MethodSource("io.quorumlock.quorum.sync.LossMutant#all")
	@Tag("slow")
	@Tag("mutant")
	void mutantIsCaught(LossMutant mutant) {
		SimulationTests.requireCaught(mutant.toString(), mutant, 0);
	}

	private static String describe(Simulation simulation) {
		return SimulationTests.describe(simulation).replace("-Dhistories=", "-Done-faults=");
	}

}
