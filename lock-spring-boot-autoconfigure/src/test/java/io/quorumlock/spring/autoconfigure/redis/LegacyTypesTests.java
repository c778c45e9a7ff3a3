package io.quorumlock.spring.autoconfigure.redis;

import java.util.List;

import javax.sql.DataSource;

import io.quorumlock.LockManager;
import io.quorumlock.NodeHealth;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.LockConnectionDetails;
import io.quorumlock.spring.autoconfigure.LockCredentialsProvider;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.actuate.LockHealthContributorAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.JdbcLockAutoConfiguration;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.RedisServer;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for types that applications were offered in version 0.1 under other names.
 */
@SuppressWarnings("deprecation")
class LegacyTypesTests {

	@Test
	void beansOfTheLegacyTypesNameTheNodesAndTheirCredentials() {
		try (RedisServer server = RedisServer.start("--user", "app", "on", ">p1anted-secret", "~*", "&*", "+@all",
				"--requirepass", "p1anted-other")) {
			new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(LockAutoConfiguration.class, RedisLockAutoConfiguration.class,
						JdbcLockAutoConfiguration.class, LegacyTypesAutoConfiguration.class))
				.withInitializer(Unhurried.withoutWaitingForNodes())
				.withPropertyValues("lock.startup-check=none")
				.withBean(DataSource.class, JdbcDataSource::new)
				.withBean(LockConnectionDetails.class,
						() -> () -> List.of(LockConnectionDetails.Node.of("127.0.0.1", server.port())))
				.withBean(LockCredentialsProvider.class, () -> (node) -> {
					assertThat(node.name()).isEqualTo("127.0.0.1:" + server.port());
					return new LockCredentialsProvider.Credentials("app", "p1anted-secret");
				})
				.run((context) -> {
					LockManager locks = context.getBean(LockManager.class);
					Await.until("the node answers",
							() -> locks.health()
								.toCompletableFuture()
								.join()
								.nodes()
								.stream()
								.allMatch(NodeHealth::up));
				});
		}
	}

	@Test
	@Tag("slow")
	void autoConfigurationIsExcludedByItsLegacyName() {
		ApplicationContextRunner runner = new ApplicationContextRunner().withUserConfiguration(Application.class)
			.withInitializer(Unhurried.withoutWaitingForNodes())
			.withPropertyValues("spring.liquibase.enabled=false", "lock.nodes=redis://127.0.0.1:" + FreePorts.next());
		runner.run((context) -> assertThat(context).hasSingleBean(LockHealthContributorAutoConfiguration.class));
		runner
			.withPropertyValues("spring.autoconfigure.exclude="
					+ "io.quorumlock.spring.autoconfigure.LockHealthContributorAutoConfiguration")
			.run((context) -> assertThat(context).hasSingleBean(LockAutoConfiguration.class)
				.doesNotHaveBean(LockHealthContributorAutoConfiguration.class));
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration(exclude = DataRedisAutoConfiguration.class)
	static class Application {

	}

}
