package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

import javax.sql.DataSource;

import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.testkit.InstalledServer;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What {@code pg_stat_activity} calls the connections for locks. */
class ConnectionNameTests {

	private static final String OURS = "quorum-lock";

	private static final String UNNAMED = "PostgreSQL JDBC Driver";

	@AutoClose
	private static final PostgresDatabase postgres = PostgresDatabase.create();

	@ParameterizedTest
	@EnumSource
	void ownConnectionIsNamedUnlessTheApplicationHasChosenAName(Pool kind) throws Exception {
		try (Pool.Running pool = start(kind, postgres.url(), null)) {
			assertThat(nameOf(forLocks(pool.dataSource()))).isEqualTo(OURS);
			assertThat(nameOf(pool.dataSource())).isEqualTo(UNNAMED);
		}
		try (Pool.Running pool = start(kind, postgres.url() + "&ApplicationName=shop", null)) {
			assertThat(nameOf(forLocks(pool.dataSource()))).isEqualTo("shop");
		}
		try (Pool.Running pool = start(kind, postgres.url(), "disable")) {
			assertThat(nameOf(forLocks(pool.dataSource()))).isEqualTo("of-the-pool");
		}
	}

	@Test
	void borrowedConnectionKeepsItsName() throws Exception {
		try (Pool.Running pool = start(Pool.HIKARI, postgres.url(), null)) {
			LockConnections connections = forLocks(Wrapper.HIDING.around(pool.dataSource()));
			assertThat(nameOf(connections)).isEqualTo(UNNAMED);
			assertThat(connections.report()).contains("Connections come from the DataSource itself");
		}
	}

	@Test
	@Installed("pgbouncer")
	void sessionThatAPoolerSharesIsNotNamed() throws Exception {
		try (InstalledServer pooler = InstalledServer.pgBouncer(postgres);
				// The driver hears of its default name only if the session had another
				Connection other = DriverManager.getConnection(pooler.url() + "&ApplicationName=other");
				Connection own = forLocks(new DriverManagerDataSource(pooler.url())).getConnection()) {
			assertThat(nameOf(own)).isEqualTo(UNNAMED);
			assertThat(nameOf(other)).isEqualTo("other");
		}
	}

	private static Pool.Running start(Pool kind, String url, String sslMode) throws Exception {
		return kind.start(new Pool.Settings(url, "postgres", null, sslMode, 2, false));
	}

	private static LockConnections forLocks(DataSource dataSource) {
		RegisteredLockManager self = RegisteredLockManager.ofApplication("shop", "shop-1", TestTimeouts.LEASE_TIME);
		return LockConnections.toKeep(dataSource, "lock_", self, TestTimeouts.LIMIT);
	}

	private static String nameOf(DataSource dataSource) throws SQLException {
		try (Connection connection = dataSource.getConnection()) {
			return nameOf(connection);
		}
	}

	private static String nameOf(Connection connection) throws SQLException {
		return SessionSql.value(connection,
				"select application_name from pg_stat_activity where pid = pg_backend_pid()");
	}

}
