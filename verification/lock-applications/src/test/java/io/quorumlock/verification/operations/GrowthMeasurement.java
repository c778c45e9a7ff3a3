package io.quorumlock.verification.operations;

import java.util.List;
import java.util.concurrent.TimeUnit;

import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.status.HeldLocks;
import io.quorumlock.testkit.junit.OpenEnded;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

/**
 * Prints what a store with many items costs an instance that takes 100 new keys a second:
 * its start, a health check, a listing of the held locks, and the cleanup of unused names
 * that lie behind the items.
 */
@RealTime
@OpenEnded
class GrowthMeasurement {

	private static final List<String> STORES = option("stores", "postgresql,mariadb,mysql,h2,redis,mongodb,etcd");

	private static final List<String> ITEMS = option("items", "140000,720000");

	private static final int UNUSED = Integer.getInteger("unused", 20_000);

	/** How long after its start an instance is watched at most. */
	private static final int SECONDS = Integer.getInteger("seconds", 180);

	@Test
	void measure() throws InterruptedException {
		for (String product : STORES) {
			for (String items : ITEMS) {
				try (FilledStore store = FilledStore.start(product)) {
					store.addItems(0, Integer.parseInt(items));
					store.addUnused(UNUSED);
					measure(product + ", " + items + " items", store);
				}
			}
		}
	}

	private void measure(String title, FilledStore store) throws InterruptedException {
		long start = System.nanoTime();
		try (QuorumLockManager manager = store.connect()) {
			long started = millisSince(start);
			try (NewKeys application = new NewKeys(manager)) {
				long firstLock = millisSince(start);
				TimeUnit.SECONDS.sleep(2);
				long began = System.nanoTime();
				manager.health().toCompletableFuture().join();
				System.out.printf("%s: start %d ms, first lock after %d ms, health check %d ms; %s%n", title, started,
						firstLock, millisSince(began), application.takeSummary());
				list(title, manager, application);
				long left = UNUSED;
				while (left > 0 && millisSince(start) < SECONDS * 1000L) {
					TimeUnit.SECONDS.sleep(5);
					left = store.countUnused();
				}
				System.out.printf("%s: %d of %d unused names are left %d s after the start; %s%n", title, left, UNUSED,
						millisSince(start) / 1000, application.takeSummary());
			}
		}
	}

	private void list(String title, QuorumLockManager manager, NewKeys application) throws InterruptedException {
		long began = System.nanoTime();
		HeldLocks held = manager.engine().monitor().heldLocks().toCompletableFuture().join();
		long millis = millisSince(began);
		// Lets a call end that waits behind the listing
		TimeUnit.SECONDS.sleep(1);
		System.out.printf("%s: %s listing in %d ms; %s%n", title, held.complete() ? "complete" : "incomplete", millis,
				application.takeSummary());
	}

	private static long millisSince(long start) {
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
	}

	private static List<String> option(String name, String usual) {
		return List.of(System.getProperty(name, usual).split(",", -1));
	}

}
