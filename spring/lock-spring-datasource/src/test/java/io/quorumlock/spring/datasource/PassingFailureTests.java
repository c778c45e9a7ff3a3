package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.jdbc.datasource.DelegatingDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Where the connections come from during and after a restart or a failover. */
class PassingFailureTests {

	private static final RegisteredLockManager SELF = RegisteredLockManager.ofApplication("shop", "shop-1",
			TestTimeouts.LEASE_TIME);

	private final Network network = new Network();

	private HikariDataSource pool;

	@BeforeEach
	void startPool() throws SQLException {
		this.pool = this.network.pool();
	}

	@AfterEach
	void closePool() {
		this.pool.close();
	}

	@ParameterizedTest
	@CsvSource({ "NONE, 57P03, 0", "NONE, 57P01, 0", "NONE, HY000, 1053", "NONE, 70100, 1927", "NONE, HY000, 3168",
			"NONE, 08001, 0", "ROUTING, 57P03, 0", "ROUTING, 08S01, 1053" })
	void databaseThatStartsOrStopsIsAwaited(Wrapper wrapper, String state, int code) throws SQLException {
		LockConnections connections = connected(wrapper.around(this.pool));
		// Some pools wrap the failure of the driver
		this.network.failWith(new SQLException(new SQLException("on purpose", state, code)));
		requireFailures(connections, 10);
		this.network.failWith(null);
		requireOutside(connections);
	}

	@ParameterizedTest
	@CsvSource({ "NONE, 53300, 0, 3", "NONE, 08004, 1040, 3", "ROUTING, 53300, 0, 3", "ROUTING, 08001, 0, 3",
			"NONE, 28P01, 0, 0", "ROUTING, 28P01, 0, 0" })
	void lastingFailureLeadsToBorrowingUntilItEnds(Wrapper wrapper, String state, int code, int attempts)
			throws SQLException {
		LockConnections connections = connected(wrapper.around(this.pool));
		this.network.failWith(new SQLException("on purpose", state, code));
		requireFailures(connections, attempts);
		Connection borrowed = connections.getConnection();
		assertThat(connections.report()).contains("failed with SQL state " + state);
		this.network.failWith(null);
		borrowed.close();
		requireOutside(connections);
	}

	@Test
	void pooledConnectionToTheFormerServerIsNeitherKeptNorReplaced() throws SQLException {
		String former = this.network.getUrl();
		this.network.failOver();
		requireOutside(connections(this.pool));
		assertThat(server(this.pool)).isEqualTo(former);
	}

	/** A failover cannot be told from a wrapper that chooses another server. */
	@Test
	void unknownWrapperDecidesOnTheServerForOneConnectionAtATime() throws SQLException {
		LockConnections connections = connected(Wrapper.ROUTING.around(this.pool));
		String former = this.network.getUrl();
		this.network.failOver();
		assertThat(server(connections)).isEqualTo(former);
		requireOutside(connections);
	}

	@ParameterizedTest
	@CsvSource({ "08001", "57P03", "''" })
	void wrapperThatSwitchesToAHiddenPoolIsFollowedThereAndBack(String stateOfFirst) throws SQLException {
		AtomicReference<DataSource> current = new AtomicReference<>(this.pool);
		LockConnections connections = connected(new DelegatingDataSource(this.pool) {
			@Override
			public Connection getConnection() throws SQLException {
				return current.get().getConnection();
			}
		});
		try (HikariDataSource second = new Network().pool()) {
			this.network.failWith(stateOfFirst.isEmpty() ? null : new SQLException("on purpose", stateOfFirst));
			current.set(second);
			assertThat(server(connections)).isEqualTo(server(second));
		}
		this.network.failWith(null);
		current.set(this.pool);
		requireOutside(connections);
	}

	@Test
	@RealTime
	void restartedServerIsNotTakenForAnotherServerWhenItStopsAgain() throws SQLException {
		try (PostgresServer server = PostgresServer.start(); HikariDataSource real = new HikariDataSource()) {
			real.setJdbcUrl(server.url());
			LockConnections connections = connected(Wrapper.ROUTING.around(real));
			server.stop();
			server.restart();
			real.getHikariPoolMXBean().softEvictConnections();
			Await.until("the pool connects again", () -> stateOf(real::getConnection), ""::equals);
			ProcessHandle.of(server.pid()).orElseThrow().destroy();
			Await.until("the server is stopping", () -> stateOf(() -> DriverManager.getConnection(server.url())),
					"57P03"::equals);
			requireFailures(connections, 5);
		}
	}

	/** In a smart shutdown, PostgreSQL refuses new connections and serves the others. */
	@ParameterizedTest
	@EnumSource(names = { "NONE", "ROUTING" })
	@RealTime
	void restartOfPostgresLeavesThePoolAlone(Wrapper wrapper) throws SQLException {
		try (PostgresServer server = PostgresServer.start(); HikariDataSource real = new HikariDataSource()) {
			real.setJdbcUrl(server.url());
			real.setMaximumPoolSize(2);
			LockConnections connections = connected(wrapper.around(real));
			ProcessHandle.of(server.pid()).orElseThrow().destroy();
			Await.until("the server is stopping", () -> stateOf(() -> DriverManager.getConnection(server.url())),
					"57P03"::equals);
			requireFailures(connections, 5);
			server.stop();
			server.restart();
			Await.until("the locks connect again", () -> stateOf(connections::getConnection), ""::equals);
			assertThat(connections.report()).isEmpty();
			try (Connection kept = connections.getConnection()) {
				assertThat(SessionSql.value(kept, "select 1")).isEqualTo("1");
				assertThat(real.getMaximumPoolSize()).isEqualTo(2);
				assertThat(real.getHikariPoolMXBean().getActiveConnections()).isZero();
			}
		}
	}

	private void requireOutside(LockConnections connections) throws SQLException {
		try (Connection kept = connections.getConnection()) {
			assertThat(kept.getMetaData().getURL()).isEqualTo(this.network.getUrl());
			assertThat(connections.report()).isEmpty();
			assertThat(this.pool.getMaximumPoolSize()).isOne();
			assertThat(this.pool.getHikariPoolMXBean().getActiveConnections()).isZero();
		}
	}

	private static void requireFailures(LockConnections connections, int attempts) {
		for (int i = 0; i < attempts; i++) {
			assertThatExceptionOfType(SQLException.class).isThrownBy(connections::getConnection);
		}
	}

	private static String stateOf(PhysicalConnectionOpener opener) {
		try {
			opener.open().close();
			return "";
		}
		catch (SQLException ex) {
			return ex.getSQLState();
		}
	}

	private static String server(DataSource dataSource) throws SQLException {
		try (Connection connection = dataSource.getConnection()) {
			return connection.getMetaData().getURL();
		}
	}

	private static LockConnections connected(DataSource dataSource) throws SQLException {
		LockConnections connections = connections(dataSource);
		connections.getConnection().close();
		return connections;
	}

	private static LockConnections connections(DataSource dataSource) {
		return LockConnections.toKeep(dataSource, "lock_", SELF, TestTimeouts.LIMIT);
	}

}
