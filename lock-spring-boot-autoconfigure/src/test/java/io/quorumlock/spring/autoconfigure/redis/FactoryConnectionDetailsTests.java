package io.quorumlock.spring.autoconfigure.redis;

import java.util.List;
import java.util.Set;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.RedisServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.RedisStaticMasterReplicaConfiguration;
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
	@Tag("gate")
	void locksAreOnTheServerOfAUrlOrOfAListedPrimary() {
		try (RedisServer server = RedisServer.start()) {
			// The first server is gone, as after a failover
			for (RedisConfiguration servers : List.of(LettuceConnectionFactory.createRedisConfiguration(server.uri()),
					new RedisStaticMasterReplicaConfiguration("127.0.0.1", FreePorts.next()).node("127.0.0.1",
							server.port()))) {
				server.flushAll();
				this.runner.withInitializer(new Unhurried())
					.withPropertyValues("lock.restart-guard=0", "lock.allow-failover=true")
					.withBean(RedisConnectionFactory.class, () -> new LettuceConnectionFactory(servers))
					.run((context) -> {
						assertThat(context.getBean(LockConnectionDetails.class))
							.isInstanceOf(FactoryConnectionDetails.class);
						RedisApplication.locks(context);
						assertThat(server.execute("EXISTS lock:{0}:v1")).isEqualTo(":1");
					});
			}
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
