package io.quorumlock.spring.integration;

import java.util.concurrent.locks.Lock;

import io.quorumlock.jdbc.node.Managers;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Locks in a database.
 */
@Tag("slow")
@SuppressWarnings("LockNotBeforeTry")
class RegistryOnDatabaseTests {

	@Test
	void oneInstanceAtATimeHoldsTheLock() throws Exception {
		try (PostgresDatabase database = PostgresDatabase.create();
				QuorumLockManager one = Managers.connect(database.dataSource());
				QuorumLockManager two = Managers.connect(database.dataSource())) {
			QuorumLockManager.internalsOf(one).confirmReleases();
			QuorumLockManager.internalsOf(two).confirmReleases();
			Lock held = new QuorumLockRegistry(one).obtain("report");
			Lock other = new QuorumLockRegistry(two).obtain("report");
			held.lock();
			assertThat(other.tryLock()).isFalse();
			held.unlock();
			assertThat(other.tryLock()).isTrue();
			other.unlock();
		}
	}

}
