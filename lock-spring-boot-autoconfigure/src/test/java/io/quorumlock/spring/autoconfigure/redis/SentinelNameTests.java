package io.quorumlock.spring.autoconfigure.redis;

import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.testkit.RedisSentinel;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests what an application is told if its Sentinel does not know the primary's name. */
class SentinelNameTests {

	@Test
	void misspelledMasterIsNamedAndTheRemedyHelps() {
		try (RedisServer master = RedisServer.start();
				RedisSentinel sentinel = RedisSentinel.watch("shop", master, 0)) {
			ApplicationContextRunner runner = new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(DataRedisAutoConfiguration.class,
						RedisLockAutoConfiguration.class, LockAutoConfiguration.class))
				.withPropertyValues(TestTimeouts.properties())
				.withPropertyValues("spring.application.name=shop", "lock.allow-failover=true",
						"lock.startup-check=fail", "spring.data.redis.sentinel.nodes=" + sentinel.address());
			runner.withPropertyValues("spring.data.redis.sentinel.master=shpo")
				.run((context) -> assertThat(context).getFailure()
					.hasMessageContaining("correct spring.data.redis.sentinel.master")
					.hasMessageNotContaining("TLS"));
			runner.withPropertyValues("spring.data.redis.sentinel.master=shop")
				.run((context) -> assertThat(context).hasNotFailed());
		}
	}

}
