package io.quorumlock.spring.integration;

import java.util.concurrent.locks.Lock;

import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.Patience;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Locks in a database.
 */
@Tag("once")
@Tag("slow")
@SuppressWarnings("LockNotBeforeTry")
class RegistryOnDatabaseTests {

	@Test
	void oneInstanceAtATimeHoldsTheLock() throws Exception {
		try (PostgresDatabase database = PostgresDatabase.create();
				QuorumLockManager one = connect("one", database);
				QuorumLockManager two = connect("two", database)) {
			Lock held = new QuorumLockRegistry(one).obtain("report");
			Lock other = new QuorumLockRegistry(two).obtain("report");
			held.lock();
			assertThat(other.tryLock()).isFalse();
			held.unlock();
			assertThat(other.tryLock()).isTrue();
			other.unlock();
		}
	}

	private static QuorumLockManager connect(String instance, PostgresDatabase database) {
		JdbcNodeSettings node = JdbcNodeSettings.defaults();
		return JdbcLocks
			.connect(PatientSettings.of("shop", instance, 1), database.dataSource(),
					new JdbcNodeSettings(node.tablePrefix(), true, node.maxClockSkew(), node.fenceRetention(),
							Patience.NODE_TIMEOUT))
			.confirmReleases();
	}

}
