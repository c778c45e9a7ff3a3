package io.quorumlock.integration;

import java.util.concurrent.CompletableFuture;

import io.quorumlock.LockName;
import io.quorumlock.election.Leadership;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.FaultyNetwork;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.Scenario;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * One of several instances leads, and another when it goes, however it goes.
 */
class LeadershipTests {

	private static final String ROLE = ChildCommands.ROLE;

	private final RedisQuorum quorum = RedisQuorum.shared(3);

	private final FaultyNetwork network = FaultyNetwork.to(this.quorum);

	@AfterEach
	void stop() {
		this.network.close();
		this.quorum.close();
	}

	@Test
	void stoppedLeaderHandsOverWithoutWaitingForItsLease() {
		try (Instance leader = Instance.start("leader", this.quorum);
				Instance follower = Instance.start("follower", this.quorum)) {
			Leadership first = lead(leader);
			Leadership second = follow(follower);
			long term = first.term().orElseThrow().value();
			CompletableFuture<Void> stopped = leader.election().stop().toCompletableFuture();
			Await.until("the follower leads", second::isLeader);
			assertThat(first.isLeader()).isFalse();
			stopped.join();
			assertThat(leader.events().terms()).containsExactly("granted " + term, "revoked " + term);
			assertThat(second.term().orElseThrow().value()).isGreaterThan(term);
		}
	}

	@Test
	void newCandidateSoonKnowsTheOthers() {
		try (Instance leader = Instance.start("leader", this.quorum);
				Instance follower = Instance.start("follower", this.quorum)) {
			lead(leader);
			Leadership second = follow(follower);
			Await.until("the follower knows the leader as a candidate", () -> second.status().candidates(),
					(seen) -> seen.size() == 2);
		}
	}

	@Test
	@RealTime
	void killedLeaderIsReplacedOnceItsLeaseIsOver() {
		Scenario.repeatUntil("a JVM is killed while it leads", () -> {
			try (Instance follower = Instance.start("follower", this.quorum);
					ChildJvm leader = ChildInstance
						.start(InstanceSettings.of("leader", this.quorum.uris()).withShortLease())) {
				leader.ask("campaign");
				Await.until("the child has led", () -> leader.ask("events"), (seen) -> seen.startsWith("granted"));
				long term = Long.parseLong(leader.ask("events").split("[ ,]", -1)[1]);
				Leadership second = follower.election().campaign(ROLE);
				Await.until("the follower knows a leader", () -> second.leader().isPresent());
				leader.kill();
				long killedAt = System.currentTimeMillis();
				long freeAt = Keyspace.freeAt(this.quorum, LockName.ofRole(ROLE).name() + "/" + ROLE);
				// If the follower leads already, that was the end of its own lease
				boolean childLed = freeAt > killedAt
						&& freeAt <= System.currentTimeMillis() + InstanceSettings.SHORT_LEASE_TIME.toMillis();
				Await.until("the follower leads", second::isLeader);
				long takenOverAt = System.currentTimeMillis();
				assertThat(second.term().orElseThrow().value()).isGreaterThan(term);
				if (childLed) {
					assertThat(takenOverAt).isGreaterThanOrEqualTo(freeAt);
					Figures.show("Leadership of a killed JVM taken over after %d ms".formatted(takenOverAt - killedAt));
				}
				return childLed;
			}
		});
	}

	@Test
	@RealTime
	void neverTwoLeadWhileLeadershipIsLostAndWonAgain() {
		try (Instance one = startWithShortLease("one"); Instance two = startWithShortLease("two")) {
			Leadership first = lead(one);
			Leadership second = two.election().campaign(ROLE);
			for (int round = 0; round < 2; round++) {
				this.network.stall(0, 1);
				Await.until("nobody leads", () -> !first.isLeader() && !second.isLeader());
				this.network.heal();
				Await.until("somebody leads", () -> {
					assertNotBoth(first, second);
					return first.isLeader() || second.isLeader();
				});
			}
			Await.until("at least three terms have begun and two have ended",
					() -> one.events().terms().size() + two.events().terms().size() >= 5);
			ElectionRecord.assertAlternating(one.events().terms());
			ElectionRecord.assertAlternating(two.events().terms());
		}
	}

	@Test
	@RealTime
	void lossDuringStopIsReportedToo() {
		try (Instance instance = startWithShortLease("one")) {
			Leadership leadership = lead(instance);
			CompletableFuture<Void> busy = new CompletableFuture<>();
			instance.holdUpCallbacks(busy);
			this.network.stall(0, 1);
			Await.until("the lease is lost", () -> !leadership.isLeader());
			CompletableFuture<Void> stopped = instance.election().stop().toCompletableFuture();
			busy.complete(null);
			stopped.join();
			ElectionRecord.assertAlternating(instance.events().terms());
			assertThat(instance.events().terms()).last().asString().startsWith("revoked");
			this.network.heal();
		}
	}

	private Instance startWithShortLease(String id) {
		return Instance.start(InstanceSettings.of(id, this.network.uris()).withShortLease());
	}

	private static void assertNotBoth(Leadership first, Leadership second) {
		boolean firstLeads = first.isLeader();
		boolean secondLeads = second.isLeader();
		assertThat(firstLeads && secondLeads && first.isLeader()).isFalse();
	}

	private static Leadership lead(Instance instance) {
		Leadership leadership = instance.election().campaign(ROLE);
		Await.until("the role is led", leadership::isLeader);
		return leadership;
	}

	private static Leadership follow(Instance follower) {
		Leadership leadership = follower.election().campaign(ROLE);
		Await.until("the follower knows the leader", () -> leadership.leader().isPresent());
		assertThat(leadership.isLeader()).isFalse();
		assertThat(leadership.leader().orElseThrow().instanceId()).isEqualTo("leader");
		return leadership;
	}

}
