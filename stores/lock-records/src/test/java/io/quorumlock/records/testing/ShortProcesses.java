package io.quorumlock.records.testing;

import java.time.Duration;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.assembly.LockAssembly;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.node.RecordLockManagerFactory;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.RealTime;

/**
 * Lock managers that each ask once and end, as the runs of a cron job do. None of them
 * lives as long as the {@linkplain #LEASE lease time}, unless the machine is slow.
 */
@RealTime
public final class ShortProcesses {

	public static final Duration LEASE = Duration.ofSeconds(8);

	private static final LeaseRequest JOB = LeaseRequest.of("job");

	private final Supplier<RecordStore> stores;

	/** When the process began that has left the lock behind. */
	private long leftAt;

	/**
	 * Creates the processes.
	 * @param stores returns a new client of the records, which has not been opened
	 */
	public ShortProcesses(Supplier<RecordStore> stores) {
		this.stores = stores;
	}

	/** Runs a process that ends while the store has to keep its lock. */
	public void leaveTheLockBehind() {
		Await.sparinglyUntil("a process has got the lock", () -> {
			this.leftAt = System.nanoTime();
			return run(JOB.withMinHold(LEASE));
		});
	}

	/** Returns how long ago the process began that has left the lock behind. */
	public Duration sinceLeftBehind() {
		return Duration.ofNanos(System.nanoTime() - this.leftAt);
	}

	/** Runs processes until one gets the lock, and returns how long that has taken. */
	public Duration awaitTheLock() {
		long start = System.nanoTime();
		Await.sparinglyUntil("a process has got the lock", () -> run(JOB));
		return Duration.ofNanos(System.nanoTime() - start);
	}

	private boolean run(LeaseRequest request) {
		QuorumSettings usual = LockAssembly.defaultsOnDisk("shop", "job");
		QuorumSettings settings = new QuorumSettings("shop", "job", 1, LEASE, usual.waitTime(), null,
				usual.nodeTimeout(), usual.drift(), usual.retry())
			.withStoreTimeout(usual.storeTimeout());
		try (QuorumLockManager process = RecordLockManagerFactory.connect("store", this.stores.get(), settings,
				RecordNodeSettings.defaults())) {
			return process.tryAcquireAsync(request).toCompletableFuture().handle((lease, failure) -> {
				if (failure == null) {
					lease.ifPresent(Lease::close);
				}
				return failure == null && lease.isPresent();
			}).join();
		}
	}

}
