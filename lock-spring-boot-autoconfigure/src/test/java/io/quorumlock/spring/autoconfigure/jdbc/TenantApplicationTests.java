package io.quorumlock.spring.autoconfigure.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;

import javax.sql.DataSource;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** An application whose connections are switched to the schema of a tenant. */
class TenantApplicationTests {

	private final ThreadLocal<String> tenant = ThreadLocal.withInitial(() -> "PUBLIC");

	private final DataSource dataSource = new DelegatingDataSource(
			new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1")) {

		@Override
		public Connection getConnection() throws SQLException {
			Connection connection = super.getConnection();
			connection.setSchema(TenantApplicationTests.this.tenant.get());
			return connection;
		}

	};

	@ParameterizedTest
	@ValueSource(strings = { "lock.enabled=true", "lock.fence-transactions=true" })
	void transactionOfATenantIsFencedBesideTheLocks(String setting) {
		JdbcTemplate jdbc = new JdbcTemplate(this.dataSource);
		jdbc.execute("create schema acme; create table acme.paid (id int)");
		new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(JdbcLockAutoConfiguration.class, LockAutoConfiguration.class,
					TransactionFenceAutoConfiguration.class))
			.withPropertyValues("spring.application.name=shop", setting)
			.withPropertyValues(TestTimeouts.properties())
			.withBean(DataSource.class, () -> this.dataSource)
			.withBean(PlatformTransactionManager.class, () -> new DataSourceTransactionManager(this.dataSource))
			.run((context) -> {
				LockManager locks = context.getBean(LockManager.class);
				TransactionTemplate transactions = new TransactionTemplate(
						context.getBean(PlatformTransactionManager.class));
				this.tenant.set("ACME");
				locks.execute(LeaseRequest.of("payments"),
						(lease) -> transactions.execute((status) -> jdbc.update("insert into paid values (1)")));
				assertThat(jdbc.queryForList("select id from acme.paid", Integer.class)).containsExactly(1);
				assertThat(jdbc.queryForList("select name from public.lock_fence where name like '%/%'", String.class))
					.containsExactly("shop/payments");
			});
	}

}
