package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.concurrent.CopyOnWriteArrayList;

import javax.sql.DataSource;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.store.LeaseNodes;
import io.quorumlock.spring.autoconfigure.store.UnusedStoreProbe;
import io.quorumlock.spring.transaction.TransactionFence;
import io.quorumlock.testkit.PostgresDatabase;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import io.r2dbc.spi.ConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.EmptyTargetSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.ReactiveTransactionManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Applications whose locks are in a database that is not that of an ordinary
 * {@link DataSource} bean: with R2DBC, with a JDBC URL, or with a marked bean.
 */
class StoreWithoutDefaultDataSourceTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(JdbcLockAutoConfiguration.class, RedisLockAutoConfiguration.class,
				OtherDatabaseAutoConfiguration.class, TransactionFenceAutoConfiguration.class,
				MissingFenceAutoConfiguration.class, LockAutoConfiguration.class))
		.withPropertyValues("spring.application.name=shop")
		.withPropertyValues(TestTimeouts.properties());

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.quorumlock");

	private final ListAppender<ILoggingEvent> lines = new ListAppender<>();

	@BeforeEach
	void readLog() {
		this.lines.list = new CopyOnWriteArrayList<>();
		this.lines.start();
		this.logger.addAppender(this.lines);
	}

	@AfterEach
	void stopReading() {
		this.logger.detachAppender(this.lines);
	}

	@Test
	void r2dbcDatabaseHasTheLocksInItsSchema() {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			database.execute("create schema reactive");
			r2dbc("r2dbc:postgresql://postgres:p1anted@127.0.0.1:" + database.port() + "/" + database.name()
					+ "?schema=reactive")
				.withClassLoader(new FilteredClassLoader("org.springframework.jdbc"))
				.run((context) -> {
					assertThat(context).doesNotHaveBean(DataSource.class);
					assertThat(context.getBean(LockManager.class)
						.<Object>execute(LeaseRequest.of("report"),
								(lease) -> database
									.query("select name from reactive.lock_name where holder is not null")))
						.hasToString("[shop/report]");
				});
			assertThat(log()).contains("the R2DBC database of the application").doesNotContain("p1anted");
		}
	}

	@Test
	void serverWithoutTlsIsNamed() {
		try (PostgresDatabase database = PostgresDatabase.create()) {
			r2dbc("r2dbc:postgresql://postgres@127.0.0.1:" + database.port() + "/" + database.name()
					+ "?sslMode=require")
				.withPropertyValues("lock.startup-check=fail")
				.run((context) -> assertThat(context).getFailure().hasMessageContaining("requires TLS"));
		}
	}

	@Test
	void dataSourceWinsOverR2dbc() {
		r2dbc("r2dbc:h2:mem:///loses").withBean(DataSource.class, () -> h2("wins"))
			.run((context) -> assertThat(store(context)).isEqualTo("h2:mem:wins"));
	}

	@Test
	void redisWinsOverR2dbcAndInstancesInThatDatabaseAreSeen() {
		try (RedisServer redis = RedisServer.shared()) {
			ApplicationContextRunner before = r2dbc("r2dbc:h2:mem:///moved").withPropertyValues("lock.instance-id=a");
			ApplicationContextRunner after = before
				.withConfiguration(AutoConfigurations.of(DataRedisAutoConfiguration.class))
				.withPropertyValues("lock.instance-id=b")
				.withPropertyValues("spring.data.redis.host=127.0.0.1", "spring.data.redis.port=" + redis.port());
			before.run((running) -> after.run((context) -> {
				assertThat(store(context)).contains(":" + redis.port());
				addOtherInstance("moved");
				RegisteredLockManager self = context.getBean(LockSettings.class)
					.member(context.getBean(LeaseNodes.class).settings());
				UnusedStoreProbe other = context.getBean("lockOtherDatabases", UnusedStoreProbe.Finder.class)
					.stores()
					.get(0);
				assertThat(other.readPeers(self, null).others()).extracting(PeerNodeSet::instance)
					.containsExactly("shop-7");
			}));
		}
	}

	@Test
	void urlWinsOverDataSourceAndKeepsItsSecrets() {
		this.runner.withBean(DataSource.class, () -> h2("other"))
			.withPropertyValues("lock.jdbc.url=jdbc:h2:mem:named;PASSWORD=p1anted", "lock.jdbc.username=locks")
			.run((context) -> {
				context.getBean(LockManager.class).acquire(LeaseRequest.of("report")).close();
				assertThat(store(context)).isEqualTo("h2:mem:named");
				assertThat(context).doesNotHaveBean(TransactionFence.class);
				assertThat(context.getBean(JdbcLockProperties.class).toString()).doesNotContain("p1anted");
				new DriverManagerDataSource("jdbc:h2:mem:named", "locks", "p1anted").getConnection().close();
			});
		this.runner.withPropertyValues("lock.jdbc.url=postgres://me:p1anted@db/shop")
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("no JDBC driver accepts that URL"));
		assertThat(log()).contains("'lock.jdbc.url' says so")
			.containsOnlyOnce("not fenced, because 'lock.jdbc.url'")
			.doesNotContain("p1anted");
	}

	@Test
	void urlIsNotReportedOnceTheFenceIsChosen() {
		for (boolean fenced : new boolean[] { true, false }) {
			this.runner.withBean(DataSource.class, () -> h2("chosen"))
				.withPropertyValues("lock.jdbc.url=jdbc:h2:mem:chosen", "lock.fence-transactions=" + fenced)
				.run((context) -> assertThat(context.getBeansOfType(TransactionFence.class)).hasSize(fenced ? 1 : 0));
		}
		assertThat(log()).doesNotContain("fenced");
	}

	@Test
	void fenceForReactiveTransactionsIsReported() {
		ApplicationContextRunner reactive = r2dbc("r2dbc:h2:mem:///reactive")
			.withPropertyValues("lock.fence-transactions=true");
		reactive.run((context) -> assertThat(log()).containsOnlyOnce("no transaction is fenced"));
		reactive.withBean(DataSource.class, () -> h2("reactive"))
			.withBean(ReactiveTransactionManager.class,
					() -> ProxyFactory.getProxy(ReactiveTransactionManager.class, EmptyTargetSource.INSTANCE))
			.run((context) -> assertThat(log()).containsOnlyOnce("Reactive transactions are not fenced"));
	}

	@Test
	void malformedUrlIsNotBlamedOnTheDriver() {
		this.runner.withPropertyValues("lock.jdbc.url=jdbc:postgresql://127.0.0.1:x?password=p1anted")
			.run((context) -> assertThat(context).getFailure()
				.hasMessageContaining("that URL is malformed")
				.hasMessageNotContainingAny("Add the dependency", "p1anted"));
	}

	@Test
	void urlMayNameTheDatabaseThatOtherInstancesUse() {
		ApplicationContextRunner before = this.runner.withBean(DataSource.class, () -> h2("shared"));
		before.run((running) -> {
			addOtherInstance("shared");
			before.withPropertyValues("lock.jdbc.url=jdbc:h2:mem:shared")
				.run((context) -> context.getBean(LockManager.class).acquire(LeaseRequest.of("report")).close());
			before.withPropertyValues("lock.jdbc.url=jdbc:h2:mem:apart")
				.run((context) -> assertThat(context).getFailure().hasMessageContaining("both could hold the same"));
		});
	}

	@Test
	void markedBeanNeedNotBeADefaultCandidate() {
		r2dbc("r2dbc:h2:mem:///loses").withUserConfiguration(Marked.class).run((context) -> {
			assertThat(store(context)).isEqualTo("h2:mem:marked");
			assertThat(context).hasSingleBean(TransactionFence.class);
		});
	}

	private ApplicationContextRunner r2dbc(String url) {
		return this.runner.withBean(ConnectionFactory.class, () -> R2dbcDatabaseTests.factory(url));
	}

	private String log() {
		return this.lines.list.toString();
	}

	/** The contexts of one process do not count for each other. */
	private static void addOtherInstance(String database) {
		assertThat(new JdbcTemplate(h2(database)).update("insert into lock_instance select namespace, 'shop-7', "
				+ "format, 7258118400000 from lock_instance where namespace = 'shop' order by instance limit 1"))
			.isOne();
	}

	private static DataSource h2(String name) {
		return new DriverManagerDataSource("jdbc:h2:mem:" + name);
	}

	private static String store(ApplicationContext context) {
		return context.getBean(LeaseNodes.class).nodes().get(0).name();
	}

	@Configuration(proxyBeanMethods = false)
	static class Marked {

		@Bean(defaultCandidate = false)
		@LockDataSource
		DataSource locks() {
			return h2("marked");
		}

	}

}
