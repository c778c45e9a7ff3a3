package io.quorumlock.spring.autoconfigure.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import javax.sql.DataSource;

import com.baomidou.dynamic.datasource.DynamicRoutingDataSource;
import com.baomidou.dynamic.datasource.toolkit.DynamicDataSourceContextHolder;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.transaction.TransactionFence;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.PostgresDatabase;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.context.ApplicationContext;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** An application behind a router that is not Spring's. */
class ForeignRouterTests {

	@AutoClose
	private final PostgresDatabase first = PostgresDatabase.create();

	@AutoClose
	private final PostgresDatabase second = PostgresDatabase.create();

	@AutoClose
	private final Warnings warnings = new Warnings(TransactionFence.class);

	private final DynamicRoutingDataSource router = new DynamicRoutingDataSource(List.of());

	@BeforeEach
	void route() {
		this.router.setPrimary("first");
		this.router.addDataSource("first", this.first.dataSource());
		this.router.addDataSource("second", this.second.dataSource());
		this.first.execute("create table orders (id serial)");
		this.second.execute("create table orders (id serial)");
	}

	@AfterEach
	void clearKey() {
		DynamicDataSourceContextHolder.clear();
	}

	@Test
	void transactionInAnotherDatabaseRunsWithAWarningUntilThatHasAFenceTable() {
		Applications.on(this.router).run((context) -> {
			order(context, "first");
			assertThat(this.first.query("select name from lock_fence where name like 'shop/%'"))
				.containsExactly("shop/orders");
			assertThat(this.warnings.messages()).isEmpty();
			order(context, "second");
			order(context, "second");
			assertThat(this.second.query("select id from orders")).hasSize(2);
			assertThat(tablesForLocks(this.second)).isEmpty();
			assertThat(this.warnings.messages()).singleElement()
				.asString()
				.contains("not fenced", this.second.name(), "fence-postgresql.sql", "'lock.fence-transactions'");
			try (Connection connection = this.second.dataSource().getConnection()) {
				new Fence("lock_").createTable(connection);
			}
			order(context, "second");
			assertThat(this.second.query("select name from lock_fence where name like 'shop/%'"))
				.containsExactly("shop/orders");
		});
	}

	@Test
	void transactionIsRefusedIfFencingWasAskedFor() {
		Applications.on(this.router).withPropertyValues("lock.fence-transactions=true").run((context) -> {
			assertThatExceptionOfType(InvalidDataAccessResourceUsageException.class)
				.isThrownBy(() -> order(context, "second"));
			assertThat(this.second.query("select id from orders")).isEmpty();
		});
	}

	@Test
	void transactionIsRefusedIfTheDatabaseOfTheLocksHasLostItsFenceTable() {
		Applications.on(this.router).run((context) -> {
			this.first.execute("drop table lock_fence");
			assertThatExceptionOfType(InvalidDataAccessResourceUsageException.class)
				.isThrownBy(() -> order(context, "first"));
			assertThat(this.first.query("select id from orders")).isEmpty();
		});
	}

	@Test
	void locksIgnoreAKeyThatThreadsInheritAlsoWhenTheyReconnect() {
		ThreadLocal<DataSource> key = new InheritableThreadLocal<>();
		DataSource inheriting = new DelegatingDataSource(this.router) {
			@Override
			public Connection getConnection() throws SQLException {
				return (key.get() != null) ? key.get().getConnection() : super.getConnection();
			}
		};
		key.set(this.second.dataSource());
		DynamicDataSourceContextHolder.push("second");
		try {
			Applications.on(inheriting).run((context) -> {
				String others = "from pg_stat_activity where datname = current_database() and pid <> pg_backend_pid()";
				List<String> ended = this.first.query("select pid " + others + " and backend_type = 'client backend'");
				ended.forEach((pid) -> this.first.query("select pg_terminate_backend(" + pid + ")"));
				Await.until("the connections have ended",
						() -> this.first.query("select pid " + others).stream().noneMatch(ended::contains));
				context.getBean(LockManager.class)
					.execute(LeaseRequest.of("orders"),
							(lease) -> assertThat(
									this.first.query("select name from lock_name where holder is not null"))
								.contains("shop/orders"));
				assertThat(tablesForLocks(this.second)).isEmpty();
			});
		}
		finally {
			key.remove();
		}
	}

	private void order(ApplicationContext context, String key) throws InterruptedException {
		TransactionTemplate transactions = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
		DynamicDataSourceContextHolder.push(key);
		context.getBean(LockManager.class)
			.execute(LeaseRequest.of("orders"), (lease) -> transactions
				.execute((status) -> new JdbcTemplate(this.router).update("insert into orders default values")));
	}

	private static List<String> tablesForLocks(PostgresDatabase database) {
		return database.query("select tablename from pg_tables where tablename like 'lock%'");
	}

}
