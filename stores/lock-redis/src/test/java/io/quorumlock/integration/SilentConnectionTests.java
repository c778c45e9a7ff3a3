package io.quorumlock.integration;

import java.time.Duration;

import io.quorumlock.LeaseRequest;
import io.quorumlock.redis.server.RedisNodeSettings;
import io.quorumlock.testkit.FaultyNetwork;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.Scenario;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A firewall has forgotten the idle connections to all nodes, and tells nobody.
 */
@RealTime
class SilentConnectionTests {

	private static final LeaseRequest ORDER = LeaseRequest.of("orders", "42");

	/** The library takes a connection for idle after five seconds. */
	private static final Duration IDLE = Duration.ofMillis(5500);

	/**
	 * A single attempt succeeds only if the connections are replaced within its node
	 * timeouts. A stall of the machine can prevent that, so then the test starts anew.
	 */
	@Test
	void nextLockIsGrantedAfterTheNodeTimeoutAndAReconnect() {
		Scenario.repeatUntil("a single attempt gets the lock", () -> {
			try (RedisQuorum quorum = RedisQuorum.shared(3);
					FaultyNetwork firewall = FaultyNetwork.to(quorum);
					Instance trying = start("trying", firewall);
					Instance waiting = start("waiting", firewall)) {
				trying.awaitSync();
				waiting.awaitSync();
				Thread.sleep(IDLE.toMillis());
				firewall.forget();
				boolean granted = trying.isGranted(ORDER);
				assertThat(waiting.acquire(ORDER).isHeld()).isTrue();
				return granted;
			}
		});
	}

	private static Instance start(String id, FaultyNetwork firewall) {
		return Instance.start(InstanceSettings.of(id, firewall.uris()).withShortTimeout(),
				RedisNodeSettings.defaults());
	}

}
