package io.quorumlock.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.LockedRows;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SessionId;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.time.Ticker;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.mariadb.jdbc.MariaDbDataSource;
import org.postgresql.ds.PGSimpleDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A colleague leaves a transaction open that has locked the row of one name.
 */
@Tag("once")
class LockedRowTests {

	private static final SessionId SESSION = new SessionId("session-of-a-holder");

	@Test
	void postgres() throws SQLException {
		try (PostgresServer server = PostgresServer.start()) {
			onlyThatNameFails(server.dataSource());
		}
	}

	@Test
	@Tag("slow")
	@EnabledIf("io.quorumlock.jdbc.PgBouncerTests#isInstalled")
	void pgBouncer() throws SQLException {
		try (PostgresServer server = PostgresServer.start();
				InstalledServer pooler = InstalledServer.pgBouncer(server)) {
			PGSimpleDataSource dataSource = new PGSimpleDataSource();
			dataSource.setUrl(pooler.url());
			onlyThatNameFails(dataSource);
		}
	}

	@Test
	@Tag("slow")
	@EnabledIf("io.quorumlock.jdbc.MariaDbContractTests#isInstalled")
	void mariaDb() throws SQLException {
		try (InstalledServer server = InstalledServer.mariaDb()) {
			onlyThatNameFails(new MariaDbDataSource(server.url()));
		}
	}

	@Test
	@Tag("slow")
	@EnabledIf("io.quorumlock.jdbc.MySqlContractTests#isInstalled")
	void mySql() throws SQLException {
		try (InstalledServer server = InstalledServer.mySql()) {
			onlyThatNameFails(MySqlContractTests.dataSource(server.url()));
		}
	}

	@Test
	@Tag("slow")
	void h2() throws SQLException {
		JdbcDataSource dataSource = new JdbcDataSource();
		dataSource.setURL("jdbc:h2:mem:locked-row");
		onlyThatNameFails(dataSource);
	}

	private static void onlyThatNameFails(DataSource dataSource) throws SQLException {
		try (DatabaseClient client = new DatabaseClient(dataSource).connected();
				Connection colleague = dataSource.getConnection();
				Statement statement = colleague.createStatement()) {
			assertThat(client.answers(new Operation.QueryStatus(0),
					new Operation.Open(SESSION, 60_000, "holder", "replies"), acquire(1, "locked"),
					new Operation.Release(SESSION, 1, "locked")))
				.endsWith(new Answer.Granted(), new Answer.Ok());
			colleague.setAutoCommit(false);
			statement.execute("select * from lock_name where name = 'locked' for update");

			long start = System.nanoTime();
			for (int i = 10; i < 40; i++) {
				assertThat(client.answers(acquire(i, "a" + i), acquire(i, "locked"), acquire(i, "z" + i),
						new Operation.Renew(SESSION, 60_000)))
					.containsExactly(new Answer.Granted(), LockedRows.REFUSAL, new Answer.Granted(), new Answer.Ok());
			}
			assertThat(Duration.ofNanos(System.nanoTime() - start)).as("not each of them waits")
				.isLessThan(Duration.ofSeconds(20));

			colleague.rollback();
			assertThat(client.answers(acquire(40, "locked"))).containsExactly(new Answer.Granted());
		}
	}

	private static Operation acquire(long lease, String name) {
		return new Operation.Acquire(SESSION, lease, name, Ticker.system().wallMicros(), 1, false);
	}

}
