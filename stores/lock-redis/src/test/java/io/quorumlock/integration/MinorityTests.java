package io.quorumlock.integration;

import java.util.function.Consumer;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.testkit.FaultyNetwork;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Callers do not notice that a minority of the nodes is gone.
 */
class MinorityTests {

	private static final LeaseRequest HELD = LeaseRequest.of("held");

	@Test
	void oneOfThreeHangs() {
		assertNobodyNotices(3, (network) -> network.stall(1));
	}

	@Test
	void oneOfFiveHangsAndAnotherIsDown() {
		assertNobodyNotices(5, (network) -> {
			network.stall(0);
			network.refuse(3);
		});
	}

	@Test
	@RealTime
	void leaseIsRenewedWhileOneOfFiveIsStoppedAndAnotherIsKilled() {
		Renewals.assertLeaseOutlives(5, (quorum, holder) -> {
			quorum.server(0).pause();
			quorum.server(3).kill();
		});
	}

	/** Waiting for the node timeout even once would take longer than a test may. */
	private static void assertNobodyNotices(int nodes, Consumer<FaultyNetwork> fault) {
		try (RedisQuorum quorum = RedisQuorum.shared(nodes);
				FaultyNetwork network = FaultyNetwork.to(quorum);
				Instance one = Instance.start(InstanceSettings.of("one", network.uris()));
				Instance two = Instance.start(InstanceSettings.of("two", network.uris()))) {
			Lease held = one.acquire(HELD);
			one.awaitAllAnswers();
			fault.accept(network);
			for (int i = 0; i < 10; i++) {
				assertThat(two.isGranted(LeaseRequest.of("other"))).isTrue();
			}
			assertThat(held.isHeld()).isTrue();
			assertThat(two.tryAcquire(HELD)).isEmpty();
			held.close();
			assertThat(two.tryAcquire(HELD)).isPresent();
			network.heal();
			one.awaitConnected();
			two.awaitConnected();
		}
	}

}
