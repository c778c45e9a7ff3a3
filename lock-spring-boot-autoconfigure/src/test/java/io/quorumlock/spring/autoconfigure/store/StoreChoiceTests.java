package io.quorumlock.spring.autoconfigure.store;

import java.util.List;
import java.util.UUID;

import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.etcd.EtcdLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.mongodb.MongoLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.LockConnectionDetails;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.AutoConfigureAfter;
import org.springframework.boot.autoconfigure.AutoConfigureOrder;
import org.springframework.boot.context.annotation.Configurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the cases in which the conditions cannot tell which store keeps the locks.
 * The expectations are what version 0.4 does.
 */
@Tag("gate")
class StoreChoiceTests {

	private final RedisServer redis = RedisServer.shared();

	private final ApplicationContextRunner withoutJdbc = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class, RedisLockAutoConfiguration.class,
				MongoLockAutoConfiguration.class, EtcdLockAutoConfiguration.class))
		.withPropertyValues(TestTimeouts.properties());

	@AfterEach
	void giveServerBack() {
		this.redis.close();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# DataSources | for the conditions | afterwards | stores
			0 |                  | REDIS      | Redis
			2 |                  | REDIS      | Redis
			0 | datasource       | REDIS      | Redis
			1 |                  | datasource | a database
			1 | datasource,REDIS | datasource | a database
			1 | datasource,REDIS | REDIS      | a database,Redis
			""")
	void lateNodesAreServedByTheDefinedStores(int dataSources, String early, String late, String stores) {
		assertStores(withLateNodes(dataSources, early, late), stores.split(","));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			# DataSources | for the conditions | afterwards | failure
			1 |       | REDIS      | the client for Redis is missing
			1 | REDIS | datasource | the application has no DataSource, or several
			0 |       | mongodb    | the auto-configuration for MongoDB is not active
			""")
	void lateNodesCannotAddAStore(int dataSources, String early, String late, String failure) {
		withLateNodes(dataSources, early, late)
			.run((context) -> assertThat(context).getFailure().rootCause().hasMessageContaining(failure));
	}

	@Test
	void fallbackServesIfThePreferredAutoConfigurationIsExcluded() {
		assertStores(this.withoutJdbc.withPropertyValues("lock.jdbc.url=jdbc:h2:mem:excluded")
			.withBean(LockConnectionDetails.class, this::details), "Redis");
	}

	@Test
	void fallbackFindsItsServersInAParentContext() {
		new ApplicationContextRunner().withBean(LockConnectionDetails.class, this::details)
			.run((parent) -> assertStores(this.withoutJdbc.withParent(parent), "Redis"));
	}

	@Test
	void autoConfigurationThatFollowsRedisFollowsTheOtherPreferredStoresToo() {
		assertThat(Configurations.getClasses(AutoConfigurations.of(AfterRedis.class, RedisLockAutoConfiguration.class,
				MongoLockAutoConfiguration.class, JdbcLockAutoConfiguration.class)))
			.containsExactly(JdbcLockAutoConfiguration.class, MongoLockAutoConfiguration.class,
					RedisLockAutoConfiguration.class, AfterRedis.class);
	}

	private LockConnectionDetails details() {
		return () -> List.of(new LockConnectionDetails.Node("127.0.0.1", this.redis.port(), 0, null, null, null));
	}

	/**
	 * Sets the property after the conditions and before the beans are created, as a
	 * {@code DynamicPropertyRegistrar} does.
	 */
	private ApplicationContextRunner withLateNodes(int dataSources, String early, String late) {
		return this.withoutJdbc.withConfiguration(AutoConfigurations.of(JdbcLockAutoConfiguration.class))
			.withInitializer((context) -> {
				for (int i = 0; i < dataSources; i++) {
					context.getBeanFactory()
						.registerSingleton("dataSource" + i,
								new DriverManagerDataSource("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1"));
				}
				if (early != null) {
					nodes(early).applyTo(context);
				}
				context.addBeanFactoryPostProcessor((beans) -> nodes(late).applyTo(context));
			});
	}

	private TestPropertyValues nodes(String nodes) {
		return TestPropertyValues.of("lock.nodes=" + nodes.replace("REDIS", "redis://127.0.0.1:" + this.redis.port()));
	}

	private static void assertStores(ApplicationContextRunner runner, String... stores) {
		runner.run((context) -> assertThat(context.getBean(ConnectedNodes.class).types().values())
			.extracting(StoreType::description)
			.containsExactlyInAnyOrder(stores));
	}

	@AutoConfigureOrder(-1)
	@AutoConfigureAfter(RedisLockAutoConfiguration.class)
	static class AfterRedis {

	}

}
