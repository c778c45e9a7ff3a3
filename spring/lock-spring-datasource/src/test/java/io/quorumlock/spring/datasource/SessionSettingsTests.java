package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for {@link SessionSettings} on Agroal, a pool from which the library borrows. */
class SessionSettingsTests {

	@Test
	void abortedConnectionLeavesThePool() throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create(); AgroalDataSource pool = pool(database.url())) {
			SessionSettings.restoredOnClose(pool.getConnection(), false).abort(Runnable::run);
			Await.until("the connection is back", () -> pool.getMetrics().activeCount() == 0);
			try (Connection first = pool.getConnection();
					Connection second = pool.getConnection();
					Connection third = pool.getConnection()) {
				for (Connection each : List.of(first, second, third)) {
					assertThat(SessionSql.value(each, "select 1")).isEqualTo("1");
				}
			}
		}
	}

	private static AgroalDataSource pool(String url) throws SQLException {
		return AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier().metricsEnabled()
			.connectionPoolConfiguration(
					(pool) -> pool.maxSize(3).connectionFactoryConfiguration((factory) -> factory.jdbcUrl(url))));
	}

}
