package io.quorumlock.shedlock;

import java.time.Duration;
import java.time.Instant;

import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.PostgresServer;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Locks in a database.
 */
class ShedLockOnDatabaseTests {

	@Test
	void oneInstanceAtATimeHoldsTheLock() {
		try (PostgresServer server = PostgresServer.start();
				QuorumLockManager one = JdbcLocks.connect("shop", server.dataSource());
				QuorumLockManager two = JdbcLocks.connect("shop", server.dataSource())) {
			SimpleLock held = new QuorumLockProvider(one).lock(report()).orElseThrow();
			assertThat(new QuorumLockProvider(two).lock(report())).isEmpty();
			held.unlock();
			assertThat(new QuorumLockProvider(two).lock(report())).isPresent();
		}
	}

	private static LockConfiguration report() {
		return new LockConfiguration(Instant.now(), "report", Duration.ofMinutes(1), Duration.ZERO);
	}

}
