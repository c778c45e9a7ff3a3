package io.quorumlock.testing;

import io.quorumlock.LockManager;
import io.quorumlock.NodeHealth;
import io.quorumlock.testkit.Await;

/**
 * Waits for the nodes of a lock manager.
 */
public final class Voters {

	private Voters() {
	}

	/**
	 * Waits until all nodes vote.
	 * @param manager the lock manager that asks them
	 */
	public static void awaitAll(LockManager manager) {
		Await.until("all nodes vote",
				() -> manager.health().toCompletableFuture().join().nodes().stream().allMatch(NodeHealth::voting));
	}

}
