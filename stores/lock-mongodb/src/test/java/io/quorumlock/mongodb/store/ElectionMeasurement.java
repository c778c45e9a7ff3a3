package io.quorumlock.mongodb.store;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.mongodb.MongoLocks;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Freezes the primary of a replica set with MongoDB's default settings, and prints
 * whether locks with the default lease time outlast the election. Each of five instances
 * holds a lock, and their renewals are spread over time. {@code -Delections} sets the
 * number of runs.
 */
@RealTime
@OpenEnded
@Installed("mongod")
class ElectionMeasurement {

	private static final int INSTANCES = 5;

	@Test
	void locksOutlastAFrozenPrimary() throws InterruptedException {
		int runs = Integer.getInteger("elections", 10);
		int kept = 0;
		try (MongoReplicaSet set = MongoReplicaSet.start(3)) {
			for (int run = 1; run <= runs; run++) {
				kept += outlastsElection(set, run) ? 1 : 0;
			}
		}
		System.out.printf("ELECTIONS all locks were kept in %d of %d runs%n", kept, runs);
		assertThat(kept).isEqualTo(runs);
	}

	private static boolean outlastsElection(MongoReplicaSet set, int run) throws InterruptedException {
		List<QuorumLockManager> managers = new ArrayList<>();
		List<Lease> leases = new ArrayList<>();
		MongoServer primary = set.primary();
		try {
			for (int i = 0; i < INSTANCES; i++) {
				managers.add(MongoLocks.connect("shop", set.uri("elections")));
				leases.add(managers.get(i).acquire(LeaseRequest.of("job", run + "-" + i)));
				Thread.sleep(2200);
			}
			primary.pause();
			long frozenAt = System.nanoTime();
			Duration least = Duration.ofDays(1);
			Duration outage = Duration.ZERO;
			while (System.nanoTime() - frozenAt < TimeUnit.SECONDS.toNanos(32)) {
				for (Lease lease : leases) {
					Duration left = lease.remaining();
					if (left.compareTo(least) < 0) {
						least = left;
						outage = Duration.ofNanos(System.nanoTime() - frozenAt);
					}
				}
				Thread.sleep(20);
			}
			long held = leases.stream().filter(Lease::isHeld).count();
			System.out.printf("ELECTION %d: %d of %d locks kept; a lease had only %d ms left after %d ms%n", run, held,
					INSTANCES, least.toMillis(), outage.toMillis());
			return held == INSTANCES;
		}
		finally {
			primary.resume();
			leases.forEach(Lease::release);
			managers.forEach(QuorumLockManager::close);
			set.awaitAllMembers();
		}
	}

}
