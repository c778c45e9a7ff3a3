package io.quorumlock.spring.transaction;

import java.time.Duration;
import java.util.UUID;

import javax.sql.DataSource;

import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.TestTimeouts;

import org.springframework.jdbc.datasource.DriverManagerDataSource;

/** A database in memory, for tests that need real leases. */
final class H2Locks {

	private final DataSource database = new DriverManagerDataSource(
			"jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");

	QuorumLockManager connect(String instance, Duration waitTime) {
		QuorumSettings settings = new QuorumSettings("shop", instance, 1, TestTimeouts.LEASE_TIME, waitTime, null,
				TestTimeouts.NODE_TIMEOUT, PatientSettings.DRIFT, RetrySettings.DEFAULTS);
		return JdbcLocks.connect(settings, this.database, JdbcNodeSettings.defaults().withSilence(TestTimeouts.LIMIT));
	}

}
