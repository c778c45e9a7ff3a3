package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;

import io.quorumlock.election.CommandResult;
import io.quorumlock.election.LeadershipCommand.Pause;
import io.quorumlock.election.LeadershipCommand.Transfer;
import io.quorumlock.election.PauseReason;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A transfer may have to ask the store who leads. Until the answer arrives, the instance
 * that was told can win the role, and the successor can withdraw.
 */
class TransferRaceTests {

	@Test
	void transferThatIsReportedAsDoneEndsTheTerm() {
		Set<CommandResult> results = EnumSet.noneOf(CommandResult.class);
		for (int micros = 0; micros < 10_000; micros += 100) {
			results.add(transferDuringAHandOver(Duration.ofNanos(micros * 1000L)));
		}
		assertThat(results).contains(CommandResult.DONE, CommandResult.UNKNOWN_CANDIDATE);
	}

	private static CommandResult transferDuringAHandOver(Duration delay) {
		Cluster cluster = new Cluster(new World(11), 3);
		TestCandidate former = new TestCandidate(cluster.client());
		TestCandidate told = new TestCandidate(cluster.client());
		TestCandidate successor = new TestCandidate(cluster.client());
		for (TestCandidate each : List.of(former, told, successor)) {
			each.campaign();
			cluster.pass(Duration.ofSeconds(1));
		}
		former.leadership().command(Transfer.to(told.id()));
		cluster.pass(delay);
		successor.leadership().command(new Pause(PauseReason.OPERATOR));
		// The withdrawal is halfway there
		cluster.pass(Duration.ofNanos(500_000));
		CompletionStage<CommandResult> transfer = told.leadership().command(Transfer.to(successor.id()));
		CommandResult result = TestCandidate.await(transfer, () -> cluster.pass(Duration.ofMillis(1)));
		if (result == CommandResult.DONE) {
			assertThat(told.leads()).as("still leads after a transfer %s into the hand-over", delay).isFalse();
		}
		return result;
	}

}
