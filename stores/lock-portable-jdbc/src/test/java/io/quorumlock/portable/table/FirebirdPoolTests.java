package io.quorumlock.portable.table;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

import com.zaxxer.hikari.HikariDataSource;
import io.quorumlock.portable.PortableJdbcStores;
import io.quorumlock.store.LockStore;
import io.quorumlock.store.LockStoreException;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.PortableDatabase;
import io.quorumlock.testkit.PortableEngine;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The store borrows the only connection of a pool at {@code REPEATABLE READ}. The server
 * commits each statement, so the driver's transaction outlasts each user of the pool.
 */
@Installed(PortableEngine.FIREBIRD_PROGRAM)
class FirebirdPoolTests {

	/** The number with which Firebird's monitoring shows a snapshot. */
	private static final int SNAPSHOT = 1;

	@ParameterizedTest
	@ValueSource(ints = { 10, 5000 })
	void storeAndApplicationKeepTheirIsolationLevels(int length) throws Exception {
		try (PortableDatabase database = PortableEngine.FIREBIRD.create();
				LockStore rival = Stores.opened(Stores.own(database, Stores.settings(database)));
				HikariDataSource pool = pool(database, database.url());
				LockStore store = Stores.opened(PortableJdbcStores.of(pool, Stores.settings(database)))) {
			assertThat(rival.compareAndSet("job", null, "x".repeat(length))).isPresent();
			store.read(List.of("job"));
			assertThat(isolationOfNextQuery(pool)).isEqualTo(SNAPSHOT);
			assertThat(rival.compareAndSet("later", null, "short")).isPresent();
			assertThat(store.read(List.of("later")).records()).containsKey("later");
		}
	}

	@Test
	void connectionThatBreaksDuringALongReadIsReportedAsLost() throws Exception {
		try (PortableDatabase database = PortableEngine.FIREBIRD.create();
				FaultProxy proxy = FaultProxy.start(database.port());
				HikariDataSource pool = pool(database, database.urlAt(proxy.port()))) {
			WatchedDriver driver = new WatchedDriver(pool);
			try (LockStore store = Stores
				.opened(PortableJdbcStores.of(driver.dataSource(), Stores.settings(database)))) {
				assertThat(store.compareAndSet("job", null, "x".repeat(5000))).isPresent();
				driver.interceptor = (sql, method, call) -> {
					if (sql.contains("tail")) {
						proxy.reset();
					}
					return call.call();
				};
				assertThatExceptionOfType(LockStoreException.class).isThrownBy(() -> store.read(List.of("job")))
					.withMessageContaining("there is no connection");
			}
		}
	}

	private static HikariDataSource pool(PortableDatabase database, String url) {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url + "&useFirebirdAutocommit=true");
		pool.setUsername(database.user());
		pool.setPassword(database.password());
		pool.setTransactionIsolation("TRANSACTION_REPEATABLE_READ");
		pool.setMaximumPoolSize(1);
		return pool;
	}

	private static int isolationOfNextQuery(HikariDataSource pool) throws SQLException {
		try (Connection connection = pool.getConnection();
				Statement statement = connection.createStatement();
				ResultSet result = statement.executeQuery("select mon$isolation_mode from mon$transactions "
						+ "where mon$transaction_id = current_transaction")) {
			result.next();
			return result.getInt(1);
		}
	}

}
