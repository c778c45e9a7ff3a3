package io.quorumlock.simulation;

import io.quorumlock.quorum.engine.WithRollCall;
import io.quorumlock.quorum.sync.SyncMutant;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs the copying of the saved state through changes of the nodes, and with one rule
 * left out at a time. {@code -Dnode-changes} sets the number of histories, and
 * {@code -Dseed} the first one.
 */
@OpenEnded
class NodeChangeSimulationTests {

	private static final long HISTORIES = Long.getLong("node-changes", Cases.count(20, 1000));

	@Test
	void historiesBreakNothing() {
		Simulation simulation = Simulation.run(new NodeChangeHistories(), Cases.seed(), HISTORIES);
		System.out.printf("Node changes: %d histories from the seed %d, %d grants%n", simulation.histories(),
				Cases.seed(), simulation.acquisitions());
		assertThat(simulation.failures()).as(() -> describe(simulation)).isEmpty();
		assertThat(simulation.acquisitions()).isGreaterThan(HISTORIES * CheckpointLoad.NAMES);
	}

	@Test
	void copyThatMeetsANodeWhichWasEmptiedAgainBreaksNothing() {
		assertThat(Simulation.run(new NodeChangeHistories(), 1799083738243L, 1).failures()).isEmpty();
	}

	@Test
	void copyingBesideQueuesPermitsAndRolesBreaksNothing() {
		Simulation simulation = Simulation.run(new WithRollCall() {

			@Override
			public SimulatedNode node(int index, SimulatedClock clock) {
				return new SimulatedRedisNode(clock, rules(index));
			}

		}, Cases.seed(), Math.max(1, HISTORIES / 4));
		assertThat(simulation.failures()).as(() -> describe(simulation)).isEmpty();
	}

	@ParameterizedTest
	@MethodSource("io.quorumlock.quorum.sync.SyncMutant#all")
	@Tag("slow")
	@Tag("mutant")
	void mutantIsCaught(SyncMutant mutant) {
		SimulationTests.requireCaught(mutant.toString(), mutant, 0);
	}

	private static String describe(Simulation simulation) {
		return SimulationTests.describe(simulation).replace("-Dhistories=", "-Dnode-changes=");
	}

}
