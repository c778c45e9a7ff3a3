package io.quorumlock.spring.autoconfigure.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.UUID;

import javax.sql.DataSource;

import io.quorumlock.spring.autoconfigure.jdbc.PortableFenceSetupTests.Payments;
import io.quorumlock.testkit.PortableDatabase;
import io.quorumlock.testkit.PortableEngine;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.postgresql.PGConnection;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests an application whose database reports itself as CockroachDB does. The server is a
 * PostgreSQL, so these tests show which statements are chosen, and not that CockroachDB
 * runs them.
 */
class CockroachTests {

	@AutoClose
	private final PortableDatabase database = PortableEngine.POSTGRES_SERIALIZABLE.create();

	private final DataSource cockroach = new DelegatingDataSource(this.database.dataSource()) {

		@Override
		public Connection getConnection() throws SQLException {
			return disguised(Connection.class, super.getConnection());
		}

	};

	private final ApplicationContextRunner shop = Applications.on(this.cockroach)
		.withPropertyValues("lock.jdbc.table-prefix=" + this.database.tablePrefix())
		.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, TransactionAutoConfiguration.class))
		.withBean(Payments.class);

	@Test
	void transactionsGetThePortableFence() {
		this.shop.withPropertyValues("lock.jdbc.url=jdbc:h2:mem:" + UUID.randomUUID(), "lock.fence-transactions=true")
			.run((context) -> context.getBean(Payments.class).pay(() -> {
			}));
		assertThat(new JdbcTemplate(this.cockroach).queryForList(
				"select name from " + this.database.tablePrefix() + "fence where id_high is not null", String.class))
			.contains("shop/payments");
	}

	@Test
	void databaseIsNamedIfItIsToKeepTheLocks() {
		this.shop.run((context) -> assertThat(context).getFailure()
			.hasStackTraceContaining("Locks do not work on CockroachDB"));
	}

	private static <T> T disguised(Class<T> type, T target) {
		ProxyFactory proxy = new ProxyFactory(type, (MethodInterceptor) (call) -> {
			Object argument = (call.getArguments().length > 0) ? call.getArguments()[0] : null;
			if ("crdb_version".equals(argument)) {
				return "CockroachDB CCL v24.1.0";
			}
			if (argument instanceof String sql && sql.contains("pg_postmaster_start_time")) {
				throw new SQLException("unknown function: pg_postmaster_start_time()", "42883");
			}
			Object result = call.proceed();
			return (result instanceof PGConnection driver) ? disguised(PGConnection.class, driver) : result;
		});
		proxy.setTarget(target);
		return type.cast(proxy.getProxy());
	}

}
