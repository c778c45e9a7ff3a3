package io.quorumlock.spring.integration;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;

import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.PostgresServer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Locks in a database.
 */
class RegistryOnDatabaseTests {

	@Test
	void oneInstanceAtATimeHoldsTheLock() throws Exception {
		try (PostgresServer server = PostgresServer.start();
				QuorumLockManager one = JdbcLocks.connect("shop", server.dataSource());
				QuorumLockManager two = JdbcLocks.connect("shop", server.dataSource())) {
			Lock held = new QuorumLockRegistry(one).obtain("report");
			Lock other = new QuorumLockRegistry(two).obtain("report");
			held.lock();
			assertThat(other.tryLock()).isFalse();
			held.unlock();
			assertThat(other.tryLock(10, TimeUnit.SECONDS)).isTrue();
			other.unlock();
		}
	}

}
