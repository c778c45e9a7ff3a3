package io.quorumlock.shedlock;

import java.time.Duration;
import java.time.Instant;

import io.quorumlock.jdbc.node.Managers;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Locks in a database.
 */
@Tag("slow")
class ShedLockOnDatabaseTests {

	@Test
	void oneInstanceAtATimeHoldsTheLock() {
		try (PostgresDatabase database = PostgresDatabase.create();
				QuorumLockManager one = Managers.connect(database.dataSource());
				QuorumLockManager two = Managers.connect(database.dataSource())) {
			QuorumLockManager.internalsOf(one).confirmReleases();
			QuorumLockManager.internalsOf(two).confirmReleases();
			SimpleLock held = new QuorumLockProvider(one).lock(report()).orElseThrow();
			assertThat(new QuorumLockProvider(two).lock(report())).isEmpty();
			held.unlock();
			assertThat(new QuorumLockProvider(two).lock(report())).isPresent();
		}
	}

	private static LockConfiguration report() {
		return new LockConfiguration(Instant.EPOCH, "report", TestTimeouts.LEASE_TIME, Duration.ZERO);
	}

}
