package io.quorumlock.election.campaign;

import java.time.Duration;

import io.quorumlock.election.Leader;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.World;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What instances tell each other may be wrong, or late: the nodes know better.
 */
class FalseRoleMessageTests {

	/** Of a clock that is half an hour ahead, which nodes put up with. */
	private static final long EARLY_TERM = SimulatedClock.EPOCH_MICROS + 1_800_000_000L;

	private final Cluster cluster = new Cluster(new World(17), 3);

	private final TestCandidate first = new TestCandidate(this.cluster.client());

	private final TestCandidate second = new TestCandidate(this.cluster.client());

	@BeforeEach
	void firstLeads() {
		this.first.campaign();
		this.cluster.pass(Duration.ofSeconds(1));
		this.second.campaign();
		this.cluster.pass(Duration.ofSeconds(1));
		assertThat(this.first.leads()).isTrue();
	}

	@ParameterizedTest
	@ValueSource(longs = { EARLY_TERM, 1L << 52, Long.MAX_VALUE })
	void messageAboutAnInventedLeaderIsIgnored(long term) {
		announce(new RoleMessage.Leads(TestCandidate.ROLE, term, "ghost"));
		this.cluster.pass(Duration.ofSeconds(2));
		assertLeads(this.first);
		this.first.command(LeadershipCommand.StepDown.now(), () -> this.cluster.pass(Duration.ofMillis(50)));
		assertLeads(this.second);
	}

	@ParameterizedTest
	@ValueSource(longs = { 0, EARLY_TERM, Long.MAX_VALUE })
	void leaderWronglyReportedAsGoneIsSeenAgain(long term) {
		long left = (term != 0) ? term : term(this.first);
		announce(new RoleMessage.SteppedDown(TestCandidate.ROLE, left));
		this.cluster.pass(Duration.ofSeconds(40));
		assertLeads(this.first);
	}

	@Test
	void messageAboutAnEarlierTermDoesNotHideTheLeader() {
		long earlier = term(this.first);
		this.first.command(LeadershipCommand.StepDown.now(), () -> this.cluster.pass(Duration.ofSeconds(2)));
		assertLeads(this.second);
		announce(new RoleMessage.SteppedDown(TestCandidate.ROLE, earlier));
		this.cluster.pass(Duration.ofMillis(10));
		assertLeads(this.second);
	}

	@Test
	void commandForAnotherTermIsRefused() {
		announce(new RoleMessage.StepDownRequested(TestCandidate.ROLE, term(this.first) - 1, null, null, null));
		announce(new RoleMessage.StepDownRequested(TestCandidate.ROLE, term(this.first) + 1, this.second.id(), null,
				null));
		this.cluster.pass(Duration.ofSeconds(2));
		assertLeads(this.first);
		assertThat(this.first.seen).doesNotContain("revoking " + this.first.id());
	}

	private static long term(TestCandidate leader) {
		return leader.leadership().term().orElseThrow().value();
	}

	private void announce(RoleMessage notice) {
		this.cluster.client().manager().engine().coordination().channels().announce("roles:test", notice.encode());
	}

	private void assertLeads(TestCandidate leader) {
		assertThat(leader.leads()).isTrue();
		assertThat(this.first.leadership().leader()).map(Leader::instanceId).contains(leader.id());
		assertThat(this.second.leadership().leader()).map(Leader::instanceId).contains(leader.id());
		assertThat(this.second.seen).doesNotContain("leader ghost");
	}

}
