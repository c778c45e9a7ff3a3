package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.util.List;

import io.quorumlock.node.Operation;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;
import io.quorumlock.spring.schedule.stored.RunHistory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.quorumlock.verification.jobs.simulation.Deployment.at;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

/** Tests for the history of rounds whose instance dies while it opens them. */
@Tag("gate")
class AbandonedRoundTests extends AbstractScenarioTests {

	@Test
	void roundStaysInTheHistoryIfTwoInstancesInARowDieWhileOpeningOne() {
		abandonTwoRounds();
		Instance survivor = this.deployment.start(Tenants.class);
		this.deployment.runTo("08:22");
		assertThat(survivor.status("sync").runs()).extracting(HistoryEntry::dueAt)
			.containsExactly(at("08:20"), at("08:10"));
	}

	@Test
	void roundsAreShownAsRunningUntilTheLaterOneHasEnded() {
		abandonTwoRounds();
		this.deployment.takes("ids", minutes(3));
		this.deployment.runTo("08:21");
		Instance survivor = this.deployment.start(Tenants.class);
		this.deployment.runTo("08:22");
		assertThat(survivor.status("sync").runs()).extracting(HistoryEntry::dueAt, HistoryEntry::outcome)
			.containsExactly(tuple(at("08:20"), Outcome.RUNNING), tuple(at("08:10"), Outcome.RUNNING));
		this.deployment.runTo("08:26");
		assertThat(survivor.outcomes("sync")).containsExactly(Outcome.CUT_SHORT, Outcome.SUCCEEDED);
	}

	private void abandonTwoRounds() {
		for (String time : List.of("08:09:55", "08:20:05")) {
			this.deployment.runTo(time);
			Instance instance = this.deployment.create(List.of(Tenants.class));
			this.deployment.store().observe((name, operation) -> {
				if (name.equals(instance.name()) && operation instanceof Operation.SaveValue save
						&& save.key().endsWith(".sync") && !save.key().startsWith(RunHistory.key(""))) {
					this.deployment.after(Duration.ZERO, instance::kill);
				}
			});
			instance.call(instance::boot);
			this.deployment.runUntil("it has saved a round", instance::wasKilled);
		}
	}

}
