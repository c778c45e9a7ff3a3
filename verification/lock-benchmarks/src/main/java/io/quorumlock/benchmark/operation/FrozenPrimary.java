package io.quorumlock.benchmark.operation;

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

/**
 * Freezes the primary of a replica set with MongoDB's default settings, and measures how
 * long locks with the default lease time go without a renewal. Each of five instances
 * holds a lock, and their renewals are spread over time.
 */
final class FrozenPrimary {

	private static final int INSTANCES = 5;

	private FrozenPrimary() {
	}

	static Figures measure() throws InterruptedException {
		Figures table = new Figures("Election", "Pause [s]", "Least time left of a lease [s]", "Locks kept");
		try (MongoReplicaSet set = MongoReplicaSet.start(3)) {
			for (int run = 1; run <= Scale.of(10); run++) {
				addRow(table, set, run);
			}
		}
		return table;
	}

	private static void addRow(Figures table, MongoReplicaSet set, int run) throws InterruptedException {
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
			table.add("%d | %.1f | %.1f | %d of %d", run, outage.toMillis() / 1e3, least.toMillis() / 1e3, held,
					INSTANCES);
		}
		finally {
			primary.resume();
			leases.forEach(Lease::release);
			managers.forEach(QuorumLockManager::close);
			set.awaitAllMembers();
		}
	}

}
