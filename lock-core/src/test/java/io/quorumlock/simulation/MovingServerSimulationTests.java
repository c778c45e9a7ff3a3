package io.quorumlock.simulation;

import java.util.stream.Stream;

import io.quorumlock.quorum.link.ServerMutant;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Lets the names of the nodes move between servers, also with one rule left out at a
 * time. {@code -Dmoving-servers} sets the number of histories, and {@code -Dseed} the
 * first one.
 */
@OpenEnded
class MovingServerSimulationTests {

	private static final long HISTORIES = Long.getLong("moving-servers", Cases.count(10, 1000));

	@Test
	void historiesBreakNothing() {
		Simulation simulation = Simulation.run(new MovingServerHistories(), Cases.seed(), HISTORIES);
		System.out.printf("Moving servers: %d histories from the seed %d, %d grants%n", simulation.histories(),
				Cases.seed(), simulation.acquisitions());
		assertThat(simulation.failures())
			.as(() -> SimulationTests.describe(simulation).replace("-Dhistories=", "-Dmoving-servers="))
			.isEmpty();
		assertThat(simulation.acquisitions()).isGreaterThan(HISTORIES * 50);
	}

	@ParameterizedTest
	@EnumSource
	void storyBreaksNothing(MovingServerStory story) {
		assertThat(story.play(new MovingServerHistories())).isGreaterThan(10);
	}

	@ParameterizedTest
	@MethodSource("io.quorumlock.quorum.link.ServerMutant#unsafe")
	@Tag("slow")
	@Tag("mutant")
	void mutantIsCaught(ServerMutant mutant) {
		if (Stream.of(MovingServerStory.values())
			.allMatch((story) -> catchThrowableOfType(Violation.class, () -> story.play(mutant)) == null)) {
			SimulationTests.requireCaught(mutant.toString(), mutant, 0);
		}
	}

}
