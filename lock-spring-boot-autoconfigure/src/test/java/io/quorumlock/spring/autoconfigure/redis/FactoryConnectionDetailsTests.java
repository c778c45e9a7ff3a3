package io.quorumlock.spring.autoconfigure.redis;

import java.util.Set;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link FactoryConnectionDetails}.
 */
class FactoryConnectionDetailsTests {

	private final ApplicationContextRunner runner = new ApplicationContextRunner().withConfiguration(AutoConfigurations
		.of(DataRedisAutoConfiguration.class, LockAutoConfiguration.class, RedisLockAutoConfiguration.class));

	@Test
	void locksAreOnTheServerOfTheApplicationsOwnFactory() {
		try (RedisServer server = RedisServer.start("--requirepass", "p1anted-secret")) {
			this.runner.withInitializer(new Unhurried())
				.withPropertyValues("lock.restart-guard=0")
				.withBean(RedisConnectionFactory.class, () -> factory(server.port()))
				.run((context) -> {
					context.getBean(LockManager.class).acquire(LeaseRequest.of("report")).close();
					assertThat(context.getBean(LockConnectionDetails.class).getNodes()).singleElement()
						.satisfies((node) -> assertThat(node.port()).isEqualTo(server.port()));
				});
		}
	}

	@Test
	void ownFactoryForSentinelsIsNotTakenForLocalhost() {
		this.runner
			.withBean(RedisConnectionFactory.class,
					() -> new LettuceConnectionFactory(
							new RedisSentinelConfiguration("main", Set.of("127.0.0.1:" + FreePorts.next()))))
			.run((context) -> assertThat(context).getFailure().hasMessageContaining("connects to several servers"));
	}

	private static LettuceConnectionFactory factory(int port) {
		RedisStandaloneConfiguration server = new RedisStandaloneConfiguration("127.0.0.1", port);
		server.setPassword("p1anted-secret");
		return new LettuceConnectionFactory(server);
	}

}
