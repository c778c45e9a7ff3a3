package io.quorumlock.integration;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.Scenario;
import io.quorumlock.testkit.junit.RealTime;

/**
 * Checks that a short lease is still renewed after a fault.
 */
@RealTime
final class Renewals {

	static final LeaseRequest HELD = LeaseRequest.of("held");

	private Renewals() {
	}

	/**
	 * Causes a fault while a lease is held, and waits until the lease has outlived its
	 * lease time. A stall of the machine can cost the lease as well, so then everything
	 * starts anew.
	 */
	static void assertLeaseOutlives(int nodes, BiConsumer<RedisQuorum, Instance> fault) {
		Scenario.repeatUntil("a lease outlives the fault", () -> {
			try (RedisQuorum quorum = RedisQuorum.start(nodes);
					Instance holder = Instance.start(InstanceSettings.of("holder", quorum.uris()).withShortLease())) {
				Lease lease = holder.acquire(HELD);
				CountDownLatch lost = new CountDownLatch(1);
				lease.onLost(lost::countDown);
				fault.accept(quorum, holder);
				return !lost.await(InstanceSettings.SHORT_LEASE_TIME.toMillis() * 5 / 4, TimeUnit.MILLISECONDS)
						&& lease.isHeld();
			}
		});
	}

}
