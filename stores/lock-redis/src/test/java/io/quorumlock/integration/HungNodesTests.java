package io.quorumlock.integration;

import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.NodeHealth;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FaultyNetwork;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A minority of nodes that accept everything and answer nothing. The others decide, and
 * nobody waits for the hung ones.
 */
class HungNodesTests {

	private final RedisQuorum quorum = RedisQuorum.shared(5);

	private final FaultyNetwork network = FaultyNetwork.to(this.quorum);

	@AfterEach
	void stop() {
		this.network.close();
		this.quorum.close();
	}

	/** Waiting for the node timeout even once would take longer than a test may. */
	@Test
	void hungMinorityIsNotWaitedFor() {
		try (Instance instance = Instance.start(InstanceSettings.of("one", this.network.uris()))) {
			this.network.stall(0, 3);
			for (int i = 0; i < 20; i++) {
				assertThat(instance.isGranted(LeaseRequest.of("orders", "order-" + i))).isTrue();
			}
			this.network.heal();
		}
	}

	@Test
	@RealTime
	void breakersOfTheHungNodesOpenAndLocksAreStillGranted() {
		try (Instance instance = Instance.start(InstanceSettings.of("one", this.network.uris()).withShortTimeout())) {
			this.network.stall(0, 3);
			Await.until("only the breakers of the hung nodes are open", () -> {
				instance.acquire(LeaseRequest.of("orders")).close();
				return instance.nodes()
					.stream()
					.map(NodeHealth::breaker)
					.toList()
					.equals(List.of("OPEN", "CLOSED", "CLOSED", "OPEN", "CLOSED"));
			});
			assertThat(instance.acquire(LeaseRequest.of("orders")).isHeld()).isTrue();
			this.network.heal();
		}
	}

}
