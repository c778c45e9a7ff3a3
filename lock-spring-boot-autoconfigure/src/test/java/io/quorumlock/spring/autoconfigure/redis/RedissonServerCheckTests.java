package io.quorumlock.spring.autoconfigure.redis;

import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.spring.autoconfigure.redis.LockConnectionDetails.Node;
import io.quorumlock.spring.fake.Warnings;
import org.aopalliance.intercept.MethodInterceptor;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;
import org.redisson.config.SingleServerConfig;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.mock.env.MockEnvironment;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link RedissonServerCheck}. They connect to no server.
 * {@code src/starters/run} tests the same with Redisson's starter.
 */
class RedissonServerCheckTests {

	private static final String WARNING = "Locks are on localhost:6379";

	@AutoClose
	private final Warnings warnings = new Warnings(RedissonServerCheck.class);

	private final Config config = new Config();

	private final MockEnvironment environment = new MockEnvironment();

	@ParameterizedTest
	@ValueSource(strings = { "redis://cache.invalid:6379", "redis://localhost:63790",
			"rediss://localhost:p1anted@cache.invalid:6379" })
	void warnsIfOnlyRedissonNamesTheServer(String address) {
		this.config.useSingleServer().setAddress(address);
		checkLocksOn("localhost");
		assertThat(this.warnings.messages()).singleElement()
			.asString()
			.contains(WARNING)
			.contains("Redisson", "'lock.nodes'")
			.doesNotContain("p1anted");
	}

	@Test
	void warnsIfRedissonHasACluster() {
		this.config.useClusterServers().addNodeAddress("redis://cache.invalid:6379");
		checkLocksOn("localhost");
		assertThat(this.warnings.messages()).singleElement().asString().contains(WARNING);
	}

	@ParameterizedTest
	@ValueSource(strings = { "redis://localhost:6379", "redis://127.0.0.1:6379", "valkey://[::1]:6379" })
	void isSilentIfRedissonUsesTheSameServer(String address) {
		this.config.useSingleServer().setAddress(address);
		checkLocksOn("localhost");
		assertThat(this.warnings.messages()).isEmpty();
	}

	@Test
	void isSilentIfSpringDataRedisHasAServerOfItsOwn() {
		this.config.useSingleServer().setAddress("redis://cache.invalid:6379");
		checkLocksOn("data.invalid");
		this.environment.setProperty("spring.data.redis.host", "localhost");
		checkLocksOn("localhost");
		assertThat(this.warnings.messages()).isEmpty();
	}

	@Test
	void methodsThatAreCalledByNameHaveHints() throws Exception {
		RuntimeHints hints = new RuntimeHints();
		new RedisStoreType().registerHints(hints, getClass().getClassLoader());
		assertThat(List.of(RedissonClient.class.getMethod("getConfig"), Config.class.getMethod("useSingleServer"),
				SingleServerConfig.class.getMethod("getAddress")))
			.allMatch((method) -> RuntimeHintsPredicates.reflection().onMethodInvocation(method).test(hints));
	}

	private void checkLocksOn(String host) {
		MethodInterceptor getConfig = (call) -> this.config;
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		beans.registerSingleton("redisson", ProxyFactory.getProxy(RedissonClient.class, getConfig));
		RedissonServerCheck.check(() -> List.of(Node.of(host, 6379)), Stream.empty(), beans, this.environment);
	}

}
