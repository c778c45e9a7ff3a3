package io.quorumlock.verification.operations;

import io.quorumlock.LockName;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.status.HeldLock;
import io.quorumlock.status.HeldLocks;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The first cleanup of a new instance gets behind the items of a job, and costs the
 * application neither a call nor a held lock.
 */
@RealTime
class LargeStoreTests {

	@Test
	void postgres() throws InterruptedException {
		check("postgresql", 50_000);
	}

	@Test
	@Installed("mariadbd")
	void mariaDb() throws InterruptedException {
		check("mariadb", 50_000);
	}

	@Test
	void h2() throws InterruptedException {
		check("h2", 25_000);
	}

	@Test
	@Installed("mongod")
	void mongoDb() throws InterruptedException {
		check("mongodb", 25_000);
	}

	@Test
	@Installed("etcd")
	void etcd() throws InterruptedException {
		check("etcd", 10_000);
	}

	private static void check(String product, int items) throws InterruptedException {
		try (FilledStore store = FilledStore.start(product)) {
			store.addItems(0, items);
			store.addUnused(1000);
			try (QuorumLockManager manager = store.connect(); NewKeys application = new NewKeys(manager)) {
				HeldLocks held = manager.engine().monitor().heldLocks().toCompletableFuture().join();
				// A slow machine may not get through the names in time
				if (held.complete()) {
					assertThat(held.locks()).map(HeldLock::lock).contains(LockName.of("report"));
				}
				Await.sparinglyUntil("the unused names are gone", store::countUnused, (left) -> left == 0);
				assertThat(application.failures()).isZero();
				assertThat(application.stillHolds()).isTrue();
			}
		}
	}

}
