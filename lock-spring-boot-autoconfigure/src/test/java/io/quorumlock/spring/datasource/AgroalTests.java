package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalDataSourceListener;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.Test;

import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests Agroal, a pool from which the library borrows, and which looks for leaks. */
class AgroalTests implements AgroalDataSourceListener {

	private final List<String> warnings = new CopyOnWriteArrayList<>();

	@Test
	void borrowedConnectionsGoBackWithoutOpenStatementsAndAbortedOnesLeaveThePool() throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create(); AgroalDataSource pool = pool(database.url())) {
			Applications.on(pool).run((context) -> {
				TransactionTemplate transactions = new TransactionTemplate(
						context.getBean(PlatformTransactionManager.class));
				context.getBean(LockManager.class)
					.execute(LeaseRequest.of("orders"), (lease) -> transactions.execute((status) -> "paid"));
				assertThat(pool.getMetrics().activeCount()).isPositive();
			});
			Await.until("all connections are back", () -> pool.getMetrics().activeCount() == 0);
			assertThat(this.warnings).isEmpty();
			try (Connection first = pool.getConnection();
					Connection second = pool.getConnection();
					Connection third = pool.getConnection()) {
				for (Connection each : List.of(first, second, third)) {
					assertThat(Sql.value(each, "select 1")).isEqualTo("1");
				}
			}
		}
	}

	private AgroalDataSource pool(String url) throws SQLException {
		return AgroalDataSource.from(new AgroalDataSourceConfigurationSupplier().metricsEnabled()
			.connectionPoolConfiguration(
					(pool) -> pool.maxSize(3).connectionFactoryConfiguration((factory) -> factory.jdbcUrl(url))),
				this);
	}

	@Override
	public void onWarning(String message) {
		this.warnings.add(message);
	}

}
