package io.quorumlock.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.testing.MarkContract;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.Programs;
import io.quorumlock.testkit.ServerClock;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIf;
import org.mariadb.jdbc.MariaDbDataSource;

/**
 * What databases notice if their clock was an hour ahead, and is set right.
 */
@EnabledIf("isInstalled")
@Tag("once")
class ClockMarkTests extends MarkContract {

	/** One for each store. */
	private static final List<ServerClock> clocks = List.of(ServerClock.ahead(Duration.ofHours(1)),
			ServerClock.ahead(Duration.ofHours(1)));

	private static PostgresServer postgres;

	private static InstalledServer mariaDb;

	static boolean isInstalled() {
		return ServerClock.isInstalled() && Programs.find("mariadbd").isPresent();
	}

	@BeforeAll
	static void start() {
		postgres = PostgresServer.start(clocks.get(0));
		mariaDb = InstalledServer.mariaDb(clocks.get(1));
	}

	@AfterAll
	static void stop() {
		postgres.close();
		mariaDb.close();
	}

	@Override
	protected QuorumLockManager start(int store, QuorumSettings settings) {
		return JdbcLocks.connect(settings, dataSource(store), JdbcNodeSettings.defaults());
	}

	private static DataSource dataSource(int store) {
		try {
			return (store == 0) ? postgres.dataSource() : new MariaDbDataSource(mariaDb.url());
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	protected List<Situation> situations() {
		return Stream.of("PostgreSQL", "MariaDB")
			.map((name) -> new Situation(name, true, false, (store) -> clocks.get(store).correct()))
			.toList();
	}

}
