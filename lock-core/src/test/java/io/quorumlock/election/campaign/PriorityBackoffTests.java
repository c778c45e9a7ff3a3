package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

import io.quorumlock.election.Candidate;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.LeadershipEvent;
import io.quorumlock.election.LeadershipGranted;
import io.quorumlock.election.PauseReason;
import io.quorumlock.election.term.OnGrantedFailure;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.SimulatedCommandStore;
import io.quorumlock.simulation.World;
import io.quorumlock.testing.Roles;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link PriorityBackoff}, in virtual time. */
class PriorityBackoffTests {

	private final Cluster cluster = new Cluster(new World(11), 1);

	private final SimulatedCommandStore store = new SimulatedCommandStore(this.cluster.world());

	private boolean polls;

	private boolean broken = true;

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void failingInstanceTakesTheRoleBackLessAndLessOften(boolean withoutMessages) {
		this.polls = withoutMessages;
		TestCandidate preferred = failing(10);
		// Work that never ends makes each failed term last for the drain timeout
		preferred.listener = (event) -> {
			preferred.leadership().enter();
			failIfBroken(event);
		};
		TestCandidate working = candidate(0);
		int secondsWithoutLeader = 0;
		for (int second = 0; second < 3600; second++) {
			this.cluster.pass(Duration.ofSeconds(1));
			secondsWithoutLeader += working.leads() ? 0 : 1;
		}
		assertThat(secondsWithoutLeader).isLessThan(180);
		assertThat(pauses(preferred)).map(Duration::toMinutes).startsWith(1L, 2L, 4L, 8L, 16L, 16L);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void recoveredInstanceGetsTheRoleBack(boolean withoutMessages) {
		this.polls = withoutMessages;
		TestCandidate preferred = failing(10);
		candidate(0);
		recoverDuringBackoff(preferred);
		this.cluster.pass(Duration.ofMinutes(4));
		assertThat(preferred.leads()).isTrue();
	}

	@Test
	void freeRoleIsTakenAtOnceAndSuccessEndsTheBackoff() {
		TestCandidate preferred = failing(10);
		TestCandidate working = candidate(0);
		recoverDuringBackoff(preferred);
		working.election.stop();
		this.cluster.pass(Duration.ofMillis(50));
		assertThat(preferred.leads()).isTrue();
		assertThat(preferred.leadership().status().candidates()).containsExactly(new Candidate(preferred.id(), 10));
	}

	@Test
	void operatorEndsTheBackoff() {
		TestCandidate preferred = failing(10);
		candidate(0);
		recoverDuringBackoff(preferred);
		preferred.command(new LeadershipCommand.Resume(PauseReason.OPERATOR),
				() -> this.cluster.pass(Duration.ofSeconds(3)));
		assertThat(preferred.leads()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void withoutAWorkingInstanceEachRetriesAfterItsCooldown(int instances) {
		List<TestCandidate> all = IntStream.range(0, instances).mapToObj(this::failing).toList();
		this.cluster.pass(Duration.ofSeconds(30));
		assertThat(all).allSatisfy((each) -> assertThat(pauses(each)).hasSizeGreaterThanOrEqualTo(15));
	}

	private void recoverDuringBackoff(TestCandidate preferred) {
		this.cluster.pass(Duration.ofMinutes(4));
		this.broken = false;
		this.cluster.pass(Duration.ofMinutes(1));
		assertThat(preferred.leads()).isFalse();
	}

	/** Returns the times from each grant to the next. */
	private static List<Duration> pauses(TestCandidate candidate) {
		List<LeadershipEvent> grants = candidate.events.stream().filter(LeadershipGranted.class::isInstance).toList();
		return IntStream.range(1, grants.size())
			.mapToObj((i) -> Duration.between(grants.get(i - 1).timestamp(), grants.get(i).timestamp()))
			.toList();
	}

	private TestCandidate failing(int priority) {
		TestCandidate candidate = candidate(priority);
		candidate.listener = this::failIfBroken;
		return candidate;
	}

	private void failIfBroken(LeadershipEvent event) {
		if (this.broken && event instanceof LeadershipGranted) {
			throw new IllegalStateException("The cache cannot be loaded");
		}
	}

	private TestCandidate candidate(int priority) {
		RoleSettings settings = Roles.withStart(RoleSettings.defaults(), false, OnGrantedFailure.STEP_DOWN);
		settings = Roles.withDrain(settings, settings.drainTimeout(), true, settings.cooldown());
		settings = Roles.withPreference(settings, priority, settings.minTenure(), null, settings.standBack());
		TestCandidate candidate = new TestCandidate(
				this.polls ? this.cluster.client(this.store, true) : this.cluster.client(), settings);
		candidate.campaign();
		return candidate;
	}

}
