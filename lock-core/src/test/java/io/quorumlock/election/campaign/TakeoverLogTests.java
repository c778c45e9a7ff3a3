package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.List;

import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.simulation.Cluster;
import io.quorumlock.simulation.SimulatedConnection;
import io.quorumlock.simulation.World;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testing.Roles;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for what a follower logs about the leader that it replaces, on virtual time. */
class TakeoverLogTests {

	private static final String FORMER = "shop-1-0123abcd";

	private static final String EXPIRED = ", because the lease of " + FORMER + " has expired";

	private static final String WAITING = "INFO Waiting for role 'reports': its leader " + FORMER;

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private final Cluster cluster = new Cluster(new World(1), 1);

	private final RecordedLog log = new RecordedLog("io.quorumlock.election");

	@AfterEach
	void close() {
		this.log.close();
	}

	@Test
	void survivorNamesTheLeaseThatHasExpired() {
		TestCandidate leader = start(FORMER, 30);
		start("shop-2-4567abcd", 30);
		this.cluster.pass(MINUTE);
		leader.client.process().kill();
		this.cluster.pass(MINUTE);
		assertThat(lines(EXPIRED)).singleElement().asString().startsWith("WARN");
		assertThat(lines(WAITING)).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { FORMER, "shop-1-4567abcd" })
	void restartedInstanceSaysAtOnceHowLongItWaits(String id) {
		start(FORMER, 30).client.process().kill();
		this.cluster.pass(Duration.ofSeconds(17));
		TestCandidate restarted = start(id, 30);
		assertThat(lines(WAITING)).singleElement().asString().endsWith("the lease expires in 13 s");
		this.cluster.pass(Duration.ofSeconds(13));
		assertThat(restarted.leads()).isTrue();
		assertThat(lines(WAITING)).hasSize(1);
		assertThat(lines(EXPIRED)).hasSize(1);
	}

	@Test
	void replacementOnAnotherHostSaysSoWhenTheLeaseIsOverdue() {
		start(FORMER, 30).client.process().kill();
		start("shop-2-4567abcd", 30);
		assertThat(lines(WAITING)).isEmpty();
		this.cluster.pass(MINUTE);
		assertThat(lines(WAITING)).hasSize(1);
		assertThat(lines(EXPIRED)).hasSize(1);
	}

	@Test
	void plannedHandOverNamesTheFormerLeader() {
		TestCandidate leader = start(FORMER, 30);
		start("shop-2-4567abcd", 30);
		leader.election.stop();
		this.cluster.pass(MINUTE);
		assertThat(lines(", because " + FORMER + " has stepped down")).hasSize(1);
	}

	/** A pooler carries no messages, and a lease may be shorter than a retry interval. */
	@ParameterizedTest
	@CsvSource({ "30, 30, shop-1-4567abcd", "3, 3, shop-1-4567abcd", "10, 30, shop-2-4567abcd" })
	void livingLeaderIsNotBlamedIfMessagesAreLost(int leaderSeconds, int followerSeconds, String id) {
		for (int seconds = 0; seconds < 25; seconds++) {
			TestCandidate leader = start(FORMER, leaderSeconds);
			TestCandidate follower = start(id, followerSeconds);
			follower.client.connections().forEach(SimulatedConnection::deafen);
			this.cluster.pass(Duration.ofSeconds(seconds));
			leader.election.stop();
			this.cluster.pass(Duration.ofSeconds(6));
			assertThat(follower.leads()).isTrue();
			follower.election.stop();
			this.cluster.pass(Duration.ofSeconds(1));
		}
		assertThat(lines("expire")).isEmpty();
	}

	@Test
	void handOverWhoseMessagesAreLostIsNoExpiry() {
		TestCandidate leader = start(FORMER, 30);
		TestCandidate follower = start("shop-2-4567abcd", 30);
		this.cluster.pass(MINUTE);
		follower.client.connections().forEach(SimulatedConnection::deafen);
		leader.leadership().command(LeadershipCommand.Transfer.to(follower.id()));
		this.cluster.pass(Duration.ofSeconds(20));
		assertThat(lines("Became leader")).hasSize(2);
		assertThat(lines("expire")).isEmpty();
	}

	private TestCandidate start(String id, int leaseSeconds) {
		TestCandidate candidate = new TestCandidate(
				this.cluster.client((QuorumSettings settings) -> QuorumSettings.defaults("test", id, 1)),
				Roles.withLease(RoleSettings.defaults(), Duration.ofSeconds(leaseSeconds), Duration.ofSeconds(5)));
		candidate.campaign();
		this.cluster.pass(Duration.ofMillis(100));
		return candidate;
	}

	private List<String> lines(String phrase) {
		return this.log.lines().stream().filter((line) -> line.contains(phrase)).toList();
	}

}
