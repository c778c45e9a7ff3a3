package io.quorumlock.spring.autoconfigure.redis;

import java.util.List;

import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.testkit.FreePorts;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.Jedis;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link JedisCheckAutoConfiguration}. {@code src/starters/run} follows the
 * remedy in an application.
 */
class JedisCheckAutoConfigurationTests {

	private final ApplicationContextRunner withoutSpringData = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(JedisCheckAutoConfiguration.class));

	private final ApplicationContextRunner runner = this.withoutSpringData
		.withConfiguration(AutoConfigurations.of(DataRedisAutoConfiguration.class))
		.withPropertyValues("spring.data.redis.port=" + FreePorts.next());

	@Test
	void warnsOnceUntilAClientIsChosen() {
		assertThat(warnings(this.runner)).singleElement().asString().contains("'spring.data.redis.client-type'");
		assertThat(warnings(this.runner.withPropertyValues("spring.data.redis.client-type=lettuce"))).isEmpty();
	}

	@Test
	void isSilentWithoutJedis() {
		assertThat(warnings(this.runner.withClassLoader(new FilteredClassLoader(Jedis.class)))).isEmpty();
	}

	@Test
	void isSilentWithoutSpringDataRedis() {
		assertThat(warnings(this.withoutSpringData)).isEmpty();
	}

	@Test
	void isSilentIfTheApplicationHasItsOwnFactory() {
		assertThat(warnings(this.runner.withBean("redisConnectionFactory", LettuceConnectionFactory.class,
				() -> new LettuceConnectionFactory("127.0.0.1", FreePorts.next()))))
			.isEmpty();
	}

	private static List<String> warnings(ApplicationContextRunner runner) {
		try (Warnings warnings = new Warnings(JedisCheckAutoConfiguration.class)) {
			runner.run((context) -> assertThat(context).hasNotFailed());
			return warnings.messages();
		}
	}

}
