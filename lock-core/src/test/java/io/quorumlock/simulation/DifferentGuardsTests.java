package io.quorumlock.simulation;

import io.quorumlock.quorum.engine.Production;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Histories in which a node is emptied beside an application with a short restart guard.
 */
class DifferentGuardsTests {

	@Test
	void neighborDoesNotShortenTheQuarantine() {
		Variant beside = new Production() {

			@Override
			public Plan plan(long seed) {
				return Plan.of(seed).focused(1, 3, Fault.SHORT_NEIGHBOR, Fault.FLUSH, Fault.CUT).fightOver(2);
			}

		};
		// This history has two holders if the first guard applies to all
		Simulation simulation = Simulation.run(beside, 40, Long.getLong("histories", 1));
		assertThat(simulation.failures()).as(() -> SimulationTests.describe(simulation)).isEmpty();
	}

}
