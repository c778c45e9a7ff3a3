package io.quorumlock.integration;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.Scenario;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A holder that dies without a word frees the lock by itself. This is the test in which a
 * lease really expires on the clock of the servers.
 */
@RealTime
class HolderDeathTests {

	private static final String NAME = "orders";

	@Test
	void lockOfKilledJvmIsFreeOnceItsLeaseIsOver() {
		Scenario.repeatUntil("a JVM is killed while it holds the lock", () -> {
			try (RedisQuorum quorum = RedisQuorum.shared(3);
					Instance heir = Instance.start("heir", quorum);
					ChildJvm holder = ChildInstance
						.start(InstanceSettings.of("holder", quorum.uris()).withShortLease())) {
				assertThat(holder.ask("acquire " + NAME)).isEqualTo("acquired");
				holder.kill();
				// The servers run on this machine, so they read the same wall clock
				long killedAt = System.currentTimeMillis();
				long freeAt = Keyspace.freeAt(quorum, NAME);
				Lease lease = heir.acquire(LeaseRequest.of(NAME));
				long inheritedAt = System.currentTimeMillis();
				assertThat(lease.isHeld()).isTrue();
				assertThat(inheritedAt).isGreaterThanOrEqualTo(freeAt);
				Figures.show("Lock of a killed JVM: free after %d ms, held by another after %d ms"
					.formatted(freeAt - killedAt, inheritedAt - killedAt));
				return freeAt > killedAt;
			}
		});
	}

}
