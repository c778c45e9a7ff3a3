package com.example.light;

import java.util.List;
import java.util.stream.Stream;

import com.mongodb.client.MongoClient;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.store.StoreChoice;
import io.quorumlock.spring.autoconfigure.store.StoreReason;
import io.quorumlock.template.LockTemplate;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.util.ClassUtils;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;
import static org.mockito.Mockito.mock;

/**
 * Tests an application that has a database and the light starter.
 */
class LightStarterTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withUserConfiguration(Application.class)
		.withPropertyValues("spring.application.name=light")
		.withPropertyValues(TestTimeouts.properties());

	private final ApplicationContextRunner withoutStore = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class));

	@ParameterizedTest
	@ValueSource(strings = { "io.lettuce.core.RedisClient", "io.netty.util.Version", "reactor.core.publisher.Mono" })
	void starterBringsNoRedisClient(String type) {
		assertThat(ClassUtils.isPresent(type, getClass().getClassLoader())).isFalse();
	}

	@Test
	void databaseKeepsTheLocksAndFencesTransactions() {
		this.runner.run((context) -> {
			long token = context.getBean(Orders.class).pay();
			assertThat(context.getBean(JdbcTemplate.class)
				.queryForList("select token from lock_fence where name like '%/%'", Long.class)).containsExactly(token);
		});
	}

	@Test
	void otherStoresAndBrokersGetNoBeans() {
		this.runner.withClassLoader(new FilteredClassLoader("com.mongodb")).run((context) -> {
			List<String> ours = Stream.of(context.getBeanDefinitionNames())
				.map((name) -> name + " " + context.getType(name))
				.filter((bean) -> bean.contains("io.quorumlock.") && !bean.contains("LegacyTypesAutoConfiguration"))
				.toList();
			assertThat(ours).isNotEmpty()
				.noneMatch((bean) -> bean.matches("(?i).*(redis|mongo|etcd|broker|EndpointRegistrations).*"));
		});
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void redisWithoutAClientNamesTheOtherStarter(CapturedOutput output) {
		assertThatRuntimeException()
			.isThrownBy(() -> SpringApplication.run(Application.class, "--lock.nodes=redis://127.0.0.1:1"));
		assertThat(output).contains("APPLICATION FAILED TO START",
				"The locks belong in Redis, because 'lock.nodes' says so. However, the client for Redis is missing. "
						+ "Use 'lock-spring-boot-starter'");
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "postgresql", "datasource,database", "jdbc:postgresql://127.0.0.1:1/shop?password=p1anted" })
	@ExtendWith(OutputCaptureExtension.class)
	void wordForADatabaseLeadsToTheDatabase(String nodes, CapturedOutput output) {
		assertThatRuntimeException()
			.isThrownBy(() -> SpringApplication.run(Application.class, "--lock.nodes=" + nodes));
		assertThat(output).contains("APPLICATION FAILED TO START", "write 'datasource'", "'lock.jdbc.url'")
			.doesNotContain("Redis", "p1anted");
	}

	@Test
	void applicationThatNeedsNoLockStartsWithoutAStore() {
		this.withoutStore.run((context) -> assertThatRuntimeException()
			.isThrownBy(() -> context.getBean(LockManager.class).tryAcquire(LeaseRequest.of("orders")))
			.withMessageContaining("set 'lock.enabled=false'"));
	}

	@Test
	void applicationThatUsesLocksFailsWithoutAStore() {
		this.withoutStore.withBean(Orders.class)
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("set 'lock.enabled=false'"));
	}

	@Test
	void templateNeedsAStoreUnlessItIsOneOfTheApplication() {
		ApplicationContextRunner withTemplate = this.withoutStore.withBean(Deliveries.class);
		withTemplate
			.run((context) -> assertThat(context).getFailure().hasStackTraceContaining("set 'lock.enabled=false'"));
		withTemplate.withUserConfiguration(OwnTemplate.class).run((context) -> assertThat(context).hasNotFailed());
	}

	@Test
	void lockManagerOfTheApplicationNeedsNoStore() {
		this.withoutStore.withBean(Orders.class)
			.withBean(LockManager.class, () -> mock())
			.run((context) -> assertThat(context).hasNotFailed().hasSingleBean(LockManager.class));
	}

	@Test
	void mongoDbIsChosenAlthoughNoBeanIsKnownToUseLocks() {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		beans.registerBeanDefinition("mongo", new RootBeanDefinition(MongoClient.class));
		assertThat(StoreChoice.choose(beans, new MockEnvironment()).reason()).isEqualTo(StoreReason.MONGODB);
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@Import(Orders.class)
	static class Application {

	}

	record Deliveries(LockTemplate locks) {
	}

	@Configuration(proxyBeanMethods = false)
	static class OwnTemplate {

		@Bean
		LockTemplate locks() {
			return LockTemplate.withoutLocks();
		}

	}

	public static class Orders {

		@Transactional
		@DistributedLock("orders")
		public long pay() {
			return Lease.current().fencingToken().value();
		}

	}

}
