package io.quorumlock.jdbc.node;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

import io.quorumlock.jdbc.JdbcLocks;
import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.testing.PatientSettings;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;

/**
 * Connects lock managers that do not give up on a slow database.
 */
public final class Managers {

	/** The default settings of a node, without their limit for an answer. */
	static final JdbcNodeSettings PATIENT = withSilence(TestTimeouts.LIMIT);

	/** For tests of a quarantine, which a roll call would end after two seconds. */
	static final JdbcNodeSettings WITHOUT_ROLL_CALL = PATIENT.withRollCall(false);

	private static final AtomicInteger instances = new AtomicInteger();

	private Managers() {
	}

	static JdbcNodeSettings withSilence(Duration silence) {
		JdbcNodeSettings usual = JdbcNodeSettings.defaults();
		return new JdbcNodeSettings(usual.tablePrefix(), usual.createTables(), usual.maxClockSkew(),
				usual.fenceRetention(), silence);
	}

	/**
	 * Connects another instance of the application "shop", with long leases.
	 * @param dataSource the database
	 * @return the manager
	 */
	public static QuorumLockManager connect(DataSource dataSource) {
		return connect(PatientSettings.of("shop", "instance-" + instances.incrementAndGet(), 1), dataSource);
	}

	static QuorumLockManager connect(QuorumSettings settings, DataSource dataSource) {
		return JdbcLocks.connect(settings, dataSource, PATIENT);
	}

	/**
	 * Connects without the roll call, to tables in a schema of their own, which is
	 * created if need be.
	 */
	static QuorumLockManager connect(QuorumSettings settings, PostgresDatabase database, String schema) {
		database.execute("create schema if not exists " + schema);
		return JdbcLocks.connect(settings, database.dataSource(),
				WITHOUT_ROLL_CALL.withTables(schema + ".lock_", true));
	}

}
