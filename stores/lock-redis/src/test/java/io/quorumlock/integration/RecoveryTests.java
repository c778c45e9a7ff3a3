package io.quorumlock.integration;

import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeVote;
import io.quorumlock.NodeVote.Vote;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultyNetwork;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A majority stops for long enough that the circuit breakers open, and comes back.
 */
class RecoveryTests {

	private static final LeaseRequest OTHER = LeaseRequest.of("other");

	@Test
	@RealTime
	void leaseOutlivesAnOutageThatIsShorter() {
		Renewals.assertLeaseOutlives(3, (quorum, holder) -> {
			quorum.server(0).pause();
			quorum.server(1).pause();
			openBreakers(holder);
			quorum.server(0).resume();
			quorum.server(1).resume();
		});
	}

	/** A grant that was not given back would keep the lock taken for an hour. */
	@Test
	void whatWasAskedForInVainIsFreeOnceTheNodesAnswer() {
		try (RedisQuorum quorum = RedisQuorum.shared(3);
				FaultyNetwork network = FaultyNetwork.to(quorum);
				Instance one = Instance.start(InstanceSettings.of("one", network.uris()).withShortTimeout());
				Instance two = Instance.start("two", quorum)) {
			// Keeps the session alive
			one.acquire(LeaseRequest.of("held"));
			network.stall(0, 1);
			openBreakers(one);
			network.heal();
			one.awaitAllAnswers();
			assertThat(two.acquire(OTHER).isHeld()).isTrue();
		}
	}

	/** Asks in vain until the instance spares the first two nodes. */
	private static void openBreakers(Instance instance) {
		Await.until("the breakers are open", () -> {
			List<NodeVote> votes = assertThatExceptionOfType(QuorumUnavailableException.class)
				.isThrownBy(() -> instance.tryAcquire(OTHER))
				.actual()
				.getVotes();
			return votes.get(0).vote() == Vote.NOT_ASKED && votes.get(1).vote() == Vote.NOT_ASKED;
		});
	}

}
