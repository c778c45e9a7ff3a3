package io.quorumlock.spring.autoconfigure.jdbc;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Supplier;

import javax.sql.DataSource;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.reads.SessionCacheRefresher;
import io.quorumlock.testkit.PostgresDatabase;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Mono;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.EmptyTargetSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.aop.AopAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Follows the remedies for transactions that can lose updates. Each test first sees the
 * warning, and then does what it says.
 */
@Tag("gate")
class TransactionAdviceTests {

	private final PostgresDatabase database = PostgresDatabase.create();

	@AfterEach
	void dropDatabase() {
		this.database.close();
	}

	@Test
	void scriptNeedsThePrefixAndTheGrants() throws Exception {
		String user = this.database.name() + "_narrow";
		this.database.execute("create user " + user + "; revoke create on schema public from public");
		ApplicationContextRunner shop = shop(
				new DriverManagerDataSource(this.database.url().replace("user=postgres", "user=" + user)))
			.withPropertyValues("lock.jdbc.url=jdbc:h2:mem:advice", "lock.jdbc.table-prefix=shop_",
					"lock.fence-transactions=true");
		assertThat(warningsAtStart(shop)).contains("fence-….sql", "'lock_' stands for 'lock.jdbc.table-prefix'",
				"select, insert, update and delete");
		this.database.execute(new ClassPathResource("io/quorumlock/jdbc/fence-postgresql.sql")
			.getContentAsString(StandardCharsets.UTF_8)
			.replace("lock_", "shop_"));
		this.database.execute("grant select, insert, update, delete on shop_fence to " + user);
		assertFenced(shop, "shop_fence");
	}

	@Test
	void tableOfTheApplicationNeedsAnotherPrefixWhileNoInstanceRuns() {
		this.database.execute("create table lock_fence (height int)");
		ApplicationContextRunner shop = shop(this.database.dataSource());
		assertThat(warningsAtStart(shop)).contains("'lock.jdbc.table-prefix'", "Stop all instances");
		assertFenced(shop.withPropertyValues("lock.jdbc.table-prefix=shop_"), "shop_fence");
	}

	@Test
	void routerIsFencedOnRequest() {
		AbstractRoutingDataSource router = new AbstractRoutingDataSource() {

			@Override
			protected Object determineCurrentLookupKey() {
				return "main";
			}

		};
		router.setTargetDataSources(Map.of("main", this.database.dataSource()));
		assertThat(warningsOfPayment(shop(router))).contains("routes to several", "'lock.fence-transactions' to true");
		assertFenced(shop(router).withPropertyValues("lock.fence-transactions=true"), "lock_fence");
	}

	@Test
	void jpaTransactionManagerNeedsTheDataSourceAndTheDialect() {
		DataSource dataSource = this.database.dataSource();
		LocalContainerEntityManagerFactoryBean factory = new LocalContainerEntityManagerFactoryBean();
		factory.setDataSource(dataSource);
		factory.setPackagesToScan(getClass().getPackageName());
		factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
		factory.afterPropertiesSet();
		try (EntityManagerFactory bare = factory.getNativeEntityManagerFactory()) {
			assertThat(warningsOfPayment(
					shop(dataSource).withBean(JpaTransactionManager.class, () -> new JpaTransactionManager(bare))))
				.contains("the DataSource and the JpaDialect");
			JpaTransactionManager manager = new JpaTransactionManager(bare);
			manager.setDataSource(dataSource);
			manager.setJpaDialect(factory.getJpaDialect());
			assertFenced(shop(dataSource).withBean(JpaTransactionManager.class, () -> manager), "lock_fence");
		}
	}

	@Test
	void reactiveTransactionsAreWarnedOfOnlyUnderALock() {
		ApplicationContextRunner reactive = base(this.database.dataSource())
			.withPropertyValues("lock.fence-transactions=true")
			.withBean(ReactiveTransactionManager.class,
					() -> ProxyFactory.getProxy(ReactiveTransactionManager.class, EmptyTargetSource.INSTANCE));
		assertThat(warningsAtStart(reactive)).isEmpty();
		assertThat(warningsAtStart(reactive.withBean(ReactivePayments.class)))
			.contains("Reactive transactions are not fenced");
	}

	@ParameterizedTest
	@CsvSource({ "ISOLATION_REPEATABLE_READ, 0, true", "ISOLATION_READ_COMMITTED, 1, false" })
	void readCommittedShowsWhatTheLastHolderWrote(String isolation, int seen, boolean isWarned) {
		this.database.execute("create table account as select 0 as balance");
		DataSource dataSource = this.database.dataSource();
		Supplier<Integer> balance = () -> new JdbcTemplate(dataSource).queryForObject("select balance from account",
				Integer.class);
		try (Warnings warnings = new Warnings(SessionCacheRefresher.class)) {
			shop(dataSource).run((context) -> {
				TransactionTemplate caller = new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
				caller.setIsolationLevelName(isolation);
				caller.executeWithoutResult((status) -> {
					assertThat(balance.get()).isZero();
					this.database.execute("update account set balance = 1");
					assertThat(context.getBean(Payments.class).read(balance)).isEqualTo(seen);
				});
			});
			assertThat(warnings.messages().toString().contains("isolation level READ COMMITTED")).isEqualTo(isWarned);
		}
	}

	private void assertFenced(ApplicationContextRunner shop, String table) {
		String query = "select name from " + table + " where name = 'shop/payments'";
		assertThat(warningsOfPayment(shop)).isEmpty();
		assertThat(this.database.query(query)).hasSize(1);
	}

	private static String warningsAtStart(ApplicationContextRunner shop) {
		try (Warnings warnings = new Warnings("io.quorumlock")) {
			shop.run((context) -> assertThat(context).hasNotFailed());
			return aboutFencing(warnings);
		}
	}

	private static String warningsOfPayment(ApplicationContextRunner shop) {
		try (Warnings warnings = new Warnings("io.quorumlock")) {
			shop.run((context) -> context.getBean(Payments.class).pay());
			return aboutFencing(warnings);
		}
	}

	/** Leaves out the warnings that a slow machine may cause. */
	private static String aboutFencing(Warnings warnings) {
		return String.join("\n", warnings.messages().stream().filter((line) -> line.contains("fence")).toList());
	}

	private static ApplicationContextRunner shop(DataSource dataSource) {
		return base(dataSource).withBean(Payments.class);
	}

	private static ApplicationContextRunner base(DataSource dataSource) {
		return Applications.on(dataSource)
			.withConfiguration(AutoConfigurations.of(AopAutoConfiguration.class, TransactionAutoConfiguration.class,
					MissingFenceAutoConfiguration.class));
	}

	public static class Payments {

		@Transactional
		@DistributedLock("payments")
		public void pay() {
		}

		@DistributedLock("payments")
		public int read(Supplier<Integer> balance) {
			return balance.get();
		}

	}

	public static class ReactivePayments {

		@Transactional
		@DistributedLock("payments")
		public Mono<Void> pay() {
			return Mono.empty();
		}

	}

}
