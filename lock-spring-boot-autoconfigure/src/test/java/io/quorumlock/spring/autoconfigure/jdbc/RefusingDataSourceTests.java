package io.quorumlock.spring.autoconfigure.jdbc;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.function.Supplier;

import javax.sql.DataSource;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An application whose {@code DataSource} passes only its own statements on. The failures
 * are those of Atomikos 6.0 and ShardingSphere 5.5.
 */
@Tag("slow")
class RefusingDataSourceTests {

	private static final String ORDER = "insert into orders default values";

	@AutoClose
	private final PostgresDatabase database = PostgresDatabase.create();

	@ParameterizedTest
	@EnumSource
	void refusalIsNamedAndItsAdviceWorks(Refusal refusal) {
		DataSource dataSource = refusing(refusal.failure);
		checked(dataSource).run((context) -> assertThat(context).getFailure()
			.rootCause()
			.hasMessageContainingAll(refusal.reason, "set 'lock.jdbc.url'", "'lock.fence-transactions' to false")
			.hasMessageNotContaining("p1anted"));
		this.database.execute("create table orders (id serial)");
		checked(dataSource).withPropertyValues("lock.jdbc.url=" + this.database.url(), "lock.fence-transactions=false")
			.run((context) -> context.getBean(LockManager.class)
				.execute(LeaseRequest.of("orders"),
						(lease) -> new TransactionTemplate(context.getBean(PlatformTransactionManager.class))
							.execute((status) -> new JdbcTemplate(dataSource)
								.update((connection) -> connection.prepareStatement(ORDER)))));
		assertThat(this.database.query("select id from orders")).hasSize(1);
	}

	@Test
	void refusedFenceTableIsExplained() {
		String[] fenced = { "lock.jdbc.url=" + this.database.url(), "lock.fence-transactions=true" };
		checked(refusing(Refusal.UNKNOWN_TABLE.failure)).withPropertyValues(fenced)
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContainingAll(Refusal.UNKNOWN_TABLE.reason, "'lock.fence-transactions' to false"));
		try (Warnings warnings = new Warnings(TransactionFenceAutoConfiguration.class)) {
			checked(refusing(Refusal.WITHOUT_JTA.failure)).withPropertyValues(fenced)
				.run((context) -> assertThat(context).hasNotFailed());
			assertThat(warnings.messages()).singleElement()
				.asString()
				.contains(Refusal.WITHOUT_JTA.reason, "'lock.fence-transactions' to false");
		}
	}

	@Test
	void lostConnectionIsNoRefusal() {
		checked(refusing(() -> new SQLException("Connection lost", "08006")))
			.run((context) -> assertThat(context).getFailure()
				.rootCause()
				.hasMessageContaining("no connection to the database")
				.hasMessageNotContaining("lock.jdbc.url"));
	}

	private static ApplicationContextRunner checked(DataSource dataSource) {
		return Applications.on(dataSource).withPropertyValues("lock.startup-check=fail");
	}

	private DataSource refusing(Supplier<Exception> failure) {
		return new DelegatingDataSource(this.database.dataSource()) {
			@Override
			public Connection getConnection() throws SQLException {
				Connection target = super.getConnection();
				return (Connection) Proxy.newProxyInstance(getClass().getClassLoader(),
						new Class<?>[] { Connection.class }, (proxy, method, arguments) -> {
							if (method.getName().endsWith("Statement")
									&& (arguments == null || !ORDER.equals(arguments[0]))) {
								throw failure.get();
							}
							try {
								return method.invoke(target, arguments);
							}
							catch (InvocationTargetException ex) {
								throw ex.getTargetException();
							}
						});
			}
		};
	}

	enum Refusal {

		WITHOUT_JTA("Atomikos refuses statements outside of a JTA transaction",
				() -> new SQLException("A JTA transaction is required but none was found - please start one first "
						+ "(or set localTransactionMode=true to allow JDBC transactions)")),

		UNKNOWN_FUNCTION("before they reach the database (java.lang.Exception, SQL state 42000)",
				() -> new SQLException("p1anted", "42000", 20101, new Exception("p1anted"))),

		UNKNOWN_TABLE("before they reach the database (java.lang.RuntimeException)",
				() -> new RuntimeException("p1anted"));

		private final String reason;

		@SuppressWarnings("ImmutableEnumChecker")
		private final Supplier<Exception> failure;

		Refusal(String reason, Supplier<Exception> failure) {
			this.reason = reason;
			this.failure = failure;
		}

	}

}
