package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.List;
import java.util.function.IntSupplier;

import javax.sql.DataSource;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.transaction.MissingFenceWarning;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.EmptyTargetSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.data.mongodb.MongoTransactionManager;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the warnings of transactions that are not fenced. */
@Tag("gate")
class UnfencedMethodFinderTests {

	private final ApplicationContextRunner empty = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(JdbcLockAutoConfiguration.class, RedisLockAutoConfiguration.class,
				TransactionFenceAutoConfiguration.class, MissingFenceAutoConfiguration.class,
				LockAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class))
		.withPropertyValues("spring.application.name=shop")
		.withPropertyValues(TestTimeouts.properties())
		.withBean(DataSource.class, () -> new DriverManagerDataSource("jdbc:h2:mem:unfenced;DB_CLOSE_DELAY=-1"));

	private final ApplicationContextRunner runner = this.empty.withBean(Accounts.class);

	@Test
	void databaseOfTheLocksNeedsNoWarning() {
		assertThat(warnings(this.runner)).isEmpty();
	}

	@Test
	void locksInRedisAreReportedUntilThePropertyIsSet() {
		try (RedisServer redis = RedisServer.shared()) {
			ApplicationContextRunner cached = this.runner
				.withConfiguration(AutoConfigurations.of(DataRedisAutoConfiguration.class))
				.withPropertyValues("spring.data.redis.host=127.0.0.1", "spring.data.redis.port=" + redis.port());
			assertThat(warnings(cached.withBean(Exports.class))).singleElement()
				.asString()
				.contains("Accounts.deposit()", "Accounts.settle()", "'lock.fence-transactions' to true")
				.doesNotContain("balance()", "announce()", "export()");
			assertThat(warnings(cached.withPropertyValues("lock.fence-transactions=false"))).isEmpty();
			assertThat(warnings(cached.withPropertyValues("lock.fence-transactions=true"))).isEmpty();
		}
	}

	@ParameterizedTest
	@CsvSource({ "true, lock.enabled=true, 1", "false, lock.enabled=true, 1", "true, lock.fence-transactions=false, 0",
			"true, lock.fence-transactions=true, 0" })
	void transactionOfAnotherBeanIsReportedWhenItRuns(boolean lockFirst, String property, int expected) {
		try (RedisServer redis = RedisServer.shared(); Warnings warnings = new Warnings(MissingFenceWarning.class)) {
			this.empty.withBean(Facade.class)
				.withUserConfiguration(LazyManagers.class)
				.withPropertyValues("lock.nodes=redis://127.0.0.1:" + redis.port(), "lock.restart-guard=0", property)
				.run((context) -> {
					Facade facade = context.getBean(Facade.class);
					var transactions = new TransactionTemplate(
							context.getBean("orders", PlatformTransactionManager.class));
					transactions.setName("Orders.save");
					Runnable call = lockFirst ? () -> facade.locked(() -> transactions.execute((status) -> 1))
							: () -> transactions.execute((status) -> facade.locked(() -> 1));
					transactions.execute((status) -> 1);
					transactions.setReadOnly(true);
					call.run();
					assertThat(warnings.messages()).isEmpty();
					transactions.setReadOnly(false);
					call.run();
					call.run();
				});
			assertThat(warnings.messages()).hasSize(expected)
				.allMatch((message) -> message.contains("Orders.save under lock 'order' is not fenced"));
		}
	}

	@Test
	void locksBehindAUrlAreReportedOnce() {
		assertThat(warnings(this.runner.withPropertyValues("lock.jdbc.url=jdbc:h2:mem:unfenced-locks"))).singleElement()
			.asString()
			.contains("Accounts.deposit()");
	}

	@Test
	void otherTransactionManagersAreReportedBesideAFencedDatabase() {
		ApplicationContextRunner mixed = this.runner.withBean(Documents.class)
			.withBean("mongo", TransactionManager.class,
					() -> new MongoTransactionManager(unused(MongoDatabaseFactory.class)))
			.withBean("reactive", TransactionManager.class, () -> unused(ReactiveTransactionManager.class));
		assertThat(warnings(mixed)).noneMatch((message) -> message.contains("Accounts"))
			.satisfiesExactly((reactive) -> assertThat(reactive).contains("Documents.stream()", "cannot fence"),
					(mongo) -> assertThat(mongo).contains("Documents.save()", "to true", "for JDBC too"));
	}

	private static <T> T unused(Class<T> type) {
		return ProxyFactory.getProxy(type, EmptyTargetSource.INSTANCE);
	}

	private static List<String> warnings(ApplicationContextRunner application) {
		try (Warnings warnings = new Warnings(MissingFenceAutoConfiguration.class)) {
			application.run((context) -> assertThat(context).hasNotFailed());
			return warnings.messages();
		}
	}

	@Transactional(timeoutString = "${work.timeout:3600}")
	static class Accounts {

		@DistributedLock("account")
		public void deposit() {
		}

		@LeaderOnly
		public void settle() {
		}

		@Transactional(readOnly = true)
		@DistributedLock("account")
		public void balance() {
		}

		@Transactional(propagation = Propagation.NOT_SUPPORTED)
		@DistributedLock("account")
		public void announce() {
		}

	}

	static class LazyManagers {

		@Bean
		@Lazy
		PlatformTransactionManager orders(DataSource dataSource) {
			return new JdbcTransactionManager(dataSource);
		}

		@Bean
		@Lazy
		JdbcTransactionManager archive() {
			throw new IllegalStateException("This environment has no archive");
		}

	}

	static class Facade {

		@DistributedLock(name = "order", waitTime = "10m")
		public int locked(IntSupplier work) {
			return work.getAsInt();
		}

	}

	static class Exports {

		@Transactional
		@DistributedLock(name = "export", permits = 2)
		public void export() {
		}

	}

	static class Documents {

		@Transactional("mongo")
		@DistributedLock("document")
		public void save() {
		}

		@Transactional("reactive")
		@DistributedLock("document")
		public Mono<Void> stream() {
			return Mono.empty();
		}

	}

}
