package io.quorumlock.spring.autoconfigure.jdbc;

import java.sql.Connection;
import java.util.List;
import java.util.Map;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.store.LeaseNodes;
import io.quorumlock.spring.transaction.TransactionFence;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.RedisQuorum;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.FailureAnalyzer;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.assertj.AssertableApplicationContext;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.transaction.autoconfigure.TransactionManagerCustomizationAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.core.io.support.SpringFactoriesLoader;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Applications with a database.
 */
@ExtendWith(OutputCaptureExtension.class)
@Tag("gate")
class DatabaseLockTests {

	private static final String HELD = "select name, holder from lock_name where holder is not null";

	private static PostgresDatabase database;

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(DataSourceAutoConfiguration.class, JdbcLockAutoConfiguration.class,
				RedisLockAutoConfiguration.class, LockAutoConfiguration.class))
		.withPropertyValues("spring.application.name=shop", "lock.instance-id=shop-1")
		.withPropertyValues(TestTimeouts.properties());

	private final ApplicationContextRunner postgres = this.runner.withPropertyValues(
			"spring.datasource.url=jdbc:postgresql://127.0.0.1:${port}/" + database.name() + "?ApplicationName=shop",
			"spring.datasource.username=postgres", "port=" + database.port());

	@BeforeAll
	static void start() {
		database = PostgresDatabase.create();
	}

	@AfterAll
	static void stop() {
		if (database != null) {
			database.close();
		}
	}

	@Test
	void locksAreInTheEmbeddedDatabase() {
		this.runner.run((context) -> {
			List<Map<String, Object>> rows = context.getBean(LockManager.class)
				.execute(LeaseRequest.of("report"),
						(lease) -> new JdbcTemplate(context.getBean(DataSource.class)).queryForList(HELD));
			assertThat(rows).singleElement()
				.satisfies((row) -> assertThat(row).containsEntry("NAME", "shop/report")
					.containsEntry("HOLDER", "shop-1"));
		});
	}

	@Test
	void storeIsNamedWithoutItsCredentials(CapturedOutput output) {
		this.postgres.withPropertyValues("spring.datasource.password=p1anted-secret").run((context) -> {
			String name = "postgresql://127.0.0.1:" + database.port() + "/" + database.name();
			assertThat(context.getBean(LockManager.class).health().toCompletableFuture().join().nodes())
				.extracting((node) -> node.node())
				.containsExactly(name);
			assertThat(output).doesNotContain("p1anted");
		});
	}

	/** Renewals use the same connection as these calls. */
	@Test
	@SuppressWarnings("try")
	void exhaustedPoolDoesNotMatter() {
		this.postgres.withPropertyValues("spring.datasource.hikari.maximum-pool-size=1").run((context) -> {
			try (Connection only = context.getBean(DataSource.class).getConnection();
					Lease held = context.getBean(LockManager.class).acquire(LeaseRequest.of("pool"))) {
				assertThat(context.getBean(HikariDataSource.class).getHikariPoolMXBean().getIdleConnections()).isZero();
				assertThat(database.query(HELD)).containsExactly("shop/" + held.lock());
			}
		});
	}

	@Test
	void lockIsReleasedAfterThePoolWasClosed() {
		this.postgres.run((context) -> {
			Lease held = context.getBean(LockManager.class).acquire(LeaseRequest.of("report"));
			((AutoCloseable) context.getBean(DataSource.class)).close();
			held.close();
			assertThat(new JdbcTemplate(database.dataSource()).queryForList(HELD)).isEmpty();
		});
	}

	@Test
	void driverPropertiesOfThePoolCount() {
		this.postgres
			.withPropertyValues("spring.datasource.hikari.data-source-properties.sslmode=require",
					"lock.startup-check=fail")
			.run((context) -> assertThat(
					analyze(context.getStartupFailure(), () -> context.getBean(LockManager.class)).getDescription())
				.contains("the connection requires TLS"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "schema=of_pool", "connection-init-sql=set search_path to of_pool",
			"data-source-properties.currentSchema=of_pool" })
	void tablesAreInTheSchemaOfThePool(String setting) {
		database.execute("drop schema if exists of_pool cascade; create schema of_pool");
		this.postgres.withPropertyValues("spring.datasource.hikari." + setting).run((context) -> {
			context.getBean(LockManager.class).acquire(LeaseRequest.of("report")).close();
			assertThat(new JdbcTemplate(database.dataSource())
				.queryForList("select name from of_pool.lock_name where name <> ''", String.class))
				.containsExactly("shop/report");
		});
	}

	/** The version of HikariCP in Spring Boot 3.5 cannot ask for credentials. */
	@Test
	void passwordIsAskedForAgain() {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl("jdbc:postgresql://127.0.0.1:" + database.port() + "/" + database.name());
		pool.setCredentialsProvider(() -> Credentials.of("postgres", "any"));
		this.runner.withBean(DataSource.class, () -> pool)
			.run((context) -> context.getBean(LockManager.class).acquire(LeaseRequest.of("report")).close());
	}

	@Test
	void poolWithoutUrlIsUsedItself() {
		HikariDataSource pool = new HikariDataSource();
		pool.setDataSourceClassName("org.postgresql.ds.PGSimpleDataSource");
		pool.addDataSourceProperty("url", database.url());
		pool.setAutoCommit(false);
		this.runner.withBean(DataSource.class, () -> pool)
			.run((context) -> assertThat(context.getBean(LeaseNodes.class).nodes()).singleElement()
				.satisfies((node) -> assertThat(node.name()).isEqualTo("datasource"))
				.satisfies((node) -> assertThat(node.connected()).isTrue()));
	}

	@Test
	void locksAreInTheDataSourceThatIsMarkedForThem() {
		this.runner.withUserConfiguration(TwoDatabases.class).run((context) -> {
			context.getBean(LockManager.class).acquire(LeaseRequest.of("report")).close();
			assertThat(context.getBean(LockManager.class).health().toCompletableFuture().join().nodes())
				.extracting((node) -> node.node())
				.containsExactly("h2:mem:for-locks");
		});
	}

	@Test
	void tablesMayHaveAnotherPrefix() {
		database.execute("create schema if not exists infrastructure");
		this.postgres.withPropertyValues("lock.jdbc.table-prefix=infrastructure.shop_").run((context) -> {
			context.getBean(LockManager.class).acquire(LeaseRequest.of("report")).close();
			assertThat(new JdbcTemplate(database.dataSource())
				.queryForList("select name from infrastructure.shop_name where name <> ''", String.class))
				.containsExactly("shop/report");
		});
	}

	@Test
	void missingTablesAreExplainedWithWhatToRun() {
		database.execute(
				"create role narrow login; create schema if not exists narrow; grant usage on schema narrow to narrow; "
						+ "revoke create on schema public from public");
		this.postgres.withPropertyValues("spring.datasource.username=narrow", "lock.jdbc.table-prefix=narrow.lock_")
			.run((context) -> {
				FailureAnalysis analysis = analyze(context.getStartupFailure(),
						() -> context.getBean(LockManager.class));
				assertThat(analysis.getDescription()).contains("the tables for locks are missing",
						"permission denied for schema narrow");
				assertThat(analysis.getAction()).contains("create unlogged table if not exists narrow.lock_name")
					.contains("lock.jdbc.initialize-schema");
			});
	}

	@Test
	void nextUserIsToldTheGrantsThatItLacks() {
		database
			.execute("create role \"v-1\" login; create role \"v-2\" login; create schema rotated; grant all on schema "
					+ "rotated to public");
		ApplicationContextRunner application = this.postgres.withPropertyValues("lock.jdbc.table-prefix=rotated.lock_");
		application.withPropertyValues("spring.datasource.username=v-1")
			.run((context) -> context.getBean(LockManager.class).acquire(LeaseRequest.of("report")).close());
		application.withPropertyValues("spring.datasource.username=v-2").run((context) -> {
			String action = analyze(context.getStartupFailure(), () -> context.getBean(LockManager.class)).getAction();
			assertThat(action).contains("grant select, insert, update, delete on rotated.lock_name to \"v-2\";");
			database.execute(action.substring(action.indexOf("grant select")));
		}).run((context) -> context.getBean(LockManager.class).acquire(LeaseRequest.of("report")).close());
	}

	@Test
	void databaseIsANodeAmongOthers() {
		try (RedisQuorum redis = RedisQuorum.shared(2)) {
			this.postgres.withPropertyValues("lock.nodes=" + redis.nodes() + ",datasource").run((context) -> {
				assertThat(context.getBean(LeaseNodes.class).nodes()).hasSize(3);
				redis.server(0).kill();
				context.getBean(LockManager.class).acquire(LeaseRequest.of("among-others")).close();
			});
		}
	}

	@Test
	void transactionsAreFencedInTheDatabaseThatHasTheLocks() {
		ApplicationContextRunner runner = this.postgres.withConfiguration(AutoConfigurations.of(
				TransactionFenceAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class,
				TransactionManagerCustomizationAutoConfiguration.class));
		runner.run(DatabaseLockTests::requireFence);
		runner.withPropertyValues("lock.fence-transactions=true").run(DatabaseLockTests::requireFence);
		runner.withBean(PlatformTransactionManager.class, () -> new DataSourceTransactionManager(database.dataSource()))
			.withPropertyValues("lock.fence-transactions=true")
			.run(DatabaseLockTests::requireFence);
		runner.withPropertyValues("lock.fence-transactions=false")
			.run((context) -> assertThat(context).doesNotHaveBean(TransactionFence.class));
	}

	private static void requireFence(AssertableApplicationContext context) throws InterruptedException {
		TransactionTemplate transactions = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
		JdbcTemplate jdbc = new JdbcTemplate(context.getBean(DataSource.class));
		long token = context.getBean(LockManager.class).execute(LeaseRequest.of("fenced"), (lease) -> {
			transactions.executeWithoutResult((status) -> jdbc.queryForList("select 1"));
			return lease.fencingToken().value();
		});
		assertThat(jdbc.queryForObject("select token from lock_fence where name = 'shop/fenced'", Long.class))
			.isEqualTo(token);
		jdbc.update("update lock_fence set token = token + 1000000000");
		assertThatExceptionOfType(LeaseLostException.class).isThrownBy(() -> context.getBean(LockManager.class)
			.execute(LeaseRequest.of("fenced"), (lease) -> transactions.execute((status) -> 1)));
		jdbc.update("delete from lock_fence");
	}

	@Test
	void redisOfTheApplicationComesFirst() {
		try (RedisQuorum redis = RedisQuorum.shared(1)) {
			ApplicationContextRunner both = this.postgres
				.withConfiguration(AutoConfigurations.of(DataRedisAutoConfiguration.class))
				.withPropertyValues("spring.data.redis.url=" + redis.nodes());
			both.run((context) -> assertThat(context.getBean(LeaseNodes.class).nodes()).singleElement()
				.satisfies((node) -> assertThat(node.name()).startsWith("127.0.0.1")));
			both.withPropertyValues("lock.nodes=datasource")
				.run((context) -> assertThat(context.getBean(LeaseNodes.class).nodes()).singleElement()
					.satisfies((node) -> assertThat(node.name()).startsWith("postgresql")));
		}
	}

	private static FailureAnalysis analyze(Throwable atStart, Runnable otherwise) {
		Throwable failure = atStart;
		if (failure == null) {
			try {
				otherwise.run();
			}
			catch (RuntimeException ex) {
				failure = ex;
			}
		}
		for (FailureAnalyzer analyzer : SpringFactoriesLoader.forDefaultResourceLocation()
			.load(FailureAnalyzer.class, SpringFactoriesLoader.FailureHandler
				.logging(org.apache.commons.logging.LogFactory.getLog(DatabaseLockTests.class)))) {
			FailureAnalysis analysis = analyzer.getClass().getName().startsWith("io.quorumlock")
					? analyzer.analyze(failure) : null;
			if (analysis != null) {
				return analysis;
			}
		}
		throw new AssertionError("Not explained", failure);
	}

	@Configuration(proxyBeanMethods = false)
	static class TwoDatabases {

		@Bean
		@Primary
		DataSource orders() {
			return new DriverManagerDataSource("jdbc:h2:mem:orders;DB_CLOSE_DELAY=-1");
		}

		@Bean
		@LockDataSource
		DataSource locks() {
			return new DriverManagerDataSource("jdbc:h2:mem:for-locks;DB_CLOSE_DELAY=-1");
		}

	}

}
