package io.quorumlock.verification.pools;

import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.agroal.api.AgroalDataSource;
import io.agroal.api.AgroalDataSourceListener;
import io.agroal.api.configuration.supplier.AgroalDataSourceConfigurationSupplier;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.jdbc.Applications;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;

import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests Agroal, a pool from which the library borrows, and which looks for leaks. */
class AgroalConnectionsTests implements AgroalDataSourceListener {

	private final List<String> warnings = new CopyOnWriteArrayList<>();

	private final List<Throwable> failures = new CopyOnWriteArrayList<>();

	@Test
	void borrowedConnectionsGoBackWithoutAWarning() throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create(); AgroalDataSource pool = pool(database.url())) {
			// On a slow machine, a shutdown may abort the connection for messages
			Await.sparinglyUntil("a shutdown aborts no connection", () -> {
				this.failures.clear();
				startAndStop(pool);
				return this.failures.isEmpty();
			});
			assertThat(this.warnings).isEmpty();
		}
	}

	private static void startAndStop(AgroalDataSource pool) {
		Applications.on(pool).run((context) -> {
			TransactionTemplate transactions = new TransactionTemplate(
					context.getBean(PlatformTransactionManager.class));
			context.getBean(LockManager.class)
				.execute(LeaseRequest.of("orders"), (lease) -> transactions.execute((status) -> "paid"));
			Await.until("both connections are borrowed", () -> pool.getMetrics().activeCount() >= 2);
		});
		Await.until("all connections are back", () -> pool.getMetrics().activeCount() == 0);
	}

	/** By default, Agroal does not test its connections. */
	@Test
	void locksComeBackAfterTheDatabaseHasClosedAllConnections() throws SQLException {
		try (PostgresDatabase database = PostgresDatabase.create(); AgroalDataSource pool = pool(database.url())) {
			Applications.on(pool).run((context) -> {
				LockManager locks = context.getBean(LockManager.class);
				locks.acquire(LeaseRequest.of("before")).close();
				database.execute("select pg_terminate_backend(pid) from pg_stat_activity "
						+ "where datname = current_database() and pid <> pg_backend_pid()");
				locks.acquire(LeaseRequest.of("after").withWaitTime(TestTimeouts.LIMIT)).close();
				Await.until("the pool has dropped a connection", () -> pool.getMetrics().destroyCount() > 0);
			});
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

	@Override
	public void onWarning(Throwable failure) {
		this.failures.add(failure);
	}

}
