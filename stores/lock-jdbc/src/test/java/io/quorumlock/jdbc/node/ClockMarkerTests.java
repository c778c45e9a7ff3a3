package io.quorumlock.jdbc.node;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.QuarantineCause;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.testing.MarkerContract;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.ServerClock;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * What databases notice if their clock was an hour ahead, and is set right. The stores
 * with even numbers are on PostgreSQL, and the others on MariaDB.
 */
@Installed({ "faketime", "mariadbd" })
class ClockMarkerTests extends MarkerContract {

	private static final Duration AHEAD = Duration.ofHours(1);

	private static List<ServerClock> clocks;

	private static PostgresServer postgres;

	private static InstalledServer mariaDb;

	@BeforeAll
	static void start() {
		clocks = List.of(ServerClock.ahead(AHEAD), ServerClock.ahead(AHEAD));
		postgres = PostgresServer.start(clocks.get(0));
		mariaDb = InstalledServer.mariaDb(clocks.get(1));
	}

	@AfterAll
	static void stop() {
		if (postgres != null) {
			postgres.close();
		}
		if (mariaDb != null) {
			mariaDb.close();
		}
	}

	@Override
	protected QuorumLockManager start(int store, QuorumSettings settings) {
		clocks.get(store % 2).set(AHEAD);
		try {
			return (store % 2 == 0) ? Managers.connect(settings, postgres, "s" + store)
					: Managers.connect(settings, new MariaDbDataSource(mariaDb.url("locks" + store)));
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	protected List<Situation> situations() {
		return Stream.of("PostgreSQL", "MariaDB")
			.map((name) -> new Situation(name, ClockMarkerTests::correctClock, QuarantineCause.CLOCK_SET))
			.toList();
	}

	/** It would last for another hour if it were counted on the former clock. */
	@Test
	@RealTime
	void quarantineEndsAfterALeaseTime() throws InterruptedException {
		requireQuarantineEnds(2, ClockMarkerTests::correctClock);
		requireQuarantineEnds(3, ClockMarkerTests::correctClock);
	}

	private static void correctClock(int store) {
		clocks.get(store % 2).correct();
	}

}
