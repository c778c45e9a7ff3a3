package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.SharedDatabases;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Test;

import org.springframework.jdbc.datasource.DelegatingDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Setups that work with a borrowed connection, and so must work outside of the pool. */
class UnknownWrapperTests {

	@Test
	void connectionEndsWithTheHikariPoolToWhichTheWrapperLed() throws Exception {
		try (PostgresDatabase database = PostgresDatabase.create(); HikariDataSource visible = hikari(database.url())) {
			Pool.Running used = Pool.HIKARI
				.start(new Pool.Settings(database.url(), "postgres", null, "disable", 1, false));
			LockConnections connections = connections(wrapper(visible, used.dataSource()::getConnection));
			try (Connection kept = connections.getConnection()) {
				assertThat(connections.report()).isEmpty();
				assertThat(kept.isClosed()).isFalse();
				used.close();
				assertThat(kept.isClosed()).isTrue();
			}
		}
	}

	@Test
	void oneSpareConnectionIsEnough() throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create(); HikariDataSource pool = hikari(database.url())) {
			database.execute("create role frugal login connection limit 2");
			pool.setJdbcUrl(database.url().replace("user=postgres", "user=frugal"));
			pool.setUsername("frugal");
			LockConnections connections = connections(Wrapper.ROUTING.around(pool));
			try (Connection kept = connections.getConnection()) {
				assertThat(SessionSql.value(kept, "select current_user")).isEqualTo("frugal");
				assertThat(connections.report()).isEmpty();
			}
		}
	}

	@Test
	void sessionThatOnlyTheWrapperMakesWritableIsKept() throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			requireWritable(database.url(), "set session characteristics as transaction ");
		}
	}

	@Test
	@Installed("mariadbd")
	void sessionThatOnlyTheWrapperMakesWritableIsKeptOnMariaDb() throws SQLException {
		requireWritable(SharedDatabases.mariaDb(), "set session transaction ");
	}

	private static void requireWritable(String url, String setMode) throws SQLException {
		try (HikariDataSource pool = hikari(url)) {
			pool.setConnectionInitSql(setMode + "read only");
			LockConnections connections = connections(wrapper(pool, () -> {
				Connection connection = pool.getConnection();
				SessionSql.run(connection, setMode + "read write");
				return connection;
			}));
			try (Connection kept = connections.getConnection()) {
				SessionSql.run(kept, "create temporary table written (id int)");
				assertThat(connections.report()).contains("a connection outside of the pool is read-only");
			}
		}
	}

	private static DataSource wrapper(DataSource visible, PhysicalConnectionOpener opener) {
		return new DelegatingDataSource(visible) {
			@Override
			public Connection getConnection() throws SQLException {
				return opener.open();
			}
		};
	}

	private static HikariDataSource hikari(String url) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url);
		pool.setMaximumPoolSize(1);
		return pool;
	}

	private static LockConnections connections(DataSource dataSource) {
		RegisteredLockManager self = RegisteredLockManager.ofApplication("shop", "shop-1", TestTimeouts.LEASE_TIME);
		return LockConnections.toKeep(dataSource, "lock_", self, TestTimeouts.LIMIT);
	}

}
