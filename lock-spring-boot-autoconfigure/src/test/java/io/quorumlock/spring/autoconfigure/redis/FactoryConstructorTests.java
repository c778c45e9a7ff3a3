package io.quorumlock.spring.autoconfigure.redis;

import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.quorumlock.spring.autoconfigure.properties.InvalidLockPropertyException;
import io.quorumlock.spring.autoconfigure.redis.LockConnectionDetails.Node;
import io.quorumlock.spring.fake.Warnings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.JedisPoolConfig;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisSocketConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.RedisStaticMasterReplicaConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests where {@link FactoryConnectionDetails} puts the locks, for each public
 * constructor of the factories for Lettuce and Jedis. No factory is started, and nothing
 * connects.
 */
class FactoryConstructorTests {

	private static final Node LOCALHOST = Node.of("localhost", 6379);

	private static final Node SERVER = new Node("stack_redis", 7000, 2, "shop", "p1anted", null);

	private final Warnings warnings = new Warnings(FactoryConnectionDetails.class);

	@AfterEach
	void stopRecording() {
		this.warnings.close();
	}

	/** Returns each constructor with each kind of configuration that it accepts. */
	static Stream<Arguments> constructors() {
		return Stream.of(LettuceConnectionFactory.class, JedisConnectionFactory.class)
			.flatMap((type) -> Stream.of(type.getConstructors()))
			.flatMap((constructor) -> Stream.of(Servers.values())
				.filter((servers) -> servers.fits(constructor))
				.map((servers) -> Arguments.of(servers, constructor)));
	}

	@ParameterizedTest
	@MethodSource("constructors")
	void locksAreOnTheServerOfTheFactoryOrTheApplicationIsTold(Servers servers, Constructor<?> constructor)
			throws Exception {
		Object factory = constructor
			.newInstance(Stream.of(constructor.getParameterTypes()).map((type) -> argument(type, servers)).toArray());
		switch (servers) {
			case NONE -> assertChosen(constructor.getParameterCount() == 2 ? Node.of("stack_redis", 7000) : LOCALHOST,
					false, factory);
			case STANDALONE, URL, PRIMARY_ALONE -> assertChosen(SERVER, false, factory);
			case SOCKET -> assertWarns("'lock.nodes'", factory);
			case PRIMARY_AND_REPLICA -> {
				assertChosen(new Node("stack_redis", 7000, 2, "shop", "p1anted", null, null, List.of("replica:7001")),
						true, factory);
				assertWarns("'lock.allow-failover=true'", factory);
			}
			default ->
				assertThatExceptionOfType(InvalidLockPropertyException.class).isThrownBy(() -> choose(true, factory))
					.withMessageContaining("connects to several servers");
		}
	}

	@Test
	@SuppressWarnings("deprecation")
	void settersCount() {
		LettuceConnectionFactory lettuce = new LettuceConnectionFactory();
		lettuce.setHostName("redis");
		lettuce.setDatabase(3);
		lettuce.setUseSsl(true);
		JedisConnectionFactory jedis = new JedisConnectionFactory();
		jedis.setHostName("redis");
		jedis.setDatabase(3);
		jedis.setUseSsl(true);
		assertThat(List.of(choose(false, lettuce), choose(false, jedis))).allSatisfy((node) -> {
			assertThat(node.name()).isEqualTo("redis:6379");
			assertThat(node.database()).isEqualTo(3);
			assertThat(node.sslBundle()).isNotNull();
		});
	}

	@Test
	void proxyIsUnwrapped() {
		assertChosen(SERVER, false, new ProxyFactory(new LettuceConnectionFactory(Servers.URL.create())).getProxy());
	}

	@Test
	void proxyForSentinelsStillStarts() {
		assertWarns("connects to several servers",
				new ProxyFactory(new LettuceConnectionFactory(Servers.SENTINEL.create())).getProxy());
	}

	@Test
	void twoFactoriesLeaveTheLocksOnLocalhost() {
		assertWarns("cannot tell", new LettuceConnectionFactory("one", 1), new LettuceConnectionFactory("two", 2));
	}

	private void assertChosen(Node expected, boolean allowFailover, Object factory) {
		assertThat(choose(allowFailover, factory)).isEqualTo(expected);
		assertThat(this.warnings.messages()).isEmpty();
	}

	private void assertWarns(String text, Object... factories) {
		assertThat(choose(false, factories)).isEqualTo(LOCALHOST);
		assertThat(this.warnings.messages()).singleElement()
			.asString()
			.contains("Locks are on localhost:6379", text)
			.doesNotContain("p1anted");
	}

	private static Node choose(boolean allowFailover, Object... factories) {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		for (Object factory : factories) {
			beans.registerSingleton("factory" + beans.getSingletonCount(), factory);
		}
		return FactoryConnectionDetails
			.choose(() -> List.of(LOCALHOST), beans.getBeanProvider(RedisConnectionFactory.class), allowFailover,
					Runnable::run)
			.getNodes()
			.get(0);
	}

	private static Object argument(Class<?> type, Servers servers) {
		if (RedisConfiguration.class.isAssignableFrom(type)) {
			return servers.create();
		}
		if (type == int.class) {
			return 7000;
		}
		return Stream
			.of("stack_redis", LettuceClientConfiguration.defaultConfiguration(),
					JedisClientConfiguration.defaultConfiguration(), new JedisPoolConfig())
			.filter(type::isInstance)
			.findFirst()
			.orElseThrow(() -> new AssertionError("A new constructor takes a " + type));
	}

	/** The ways in which an application describes its servers. */
	enum Servers {

		NONE, STANDALONE, URL, PRIMARY_ALONE, PRIMARY_AND_REPLICA, SOCKET, SENTINEL, CLUSTER;

		boolean fits(Constructor<?> constructor) {
			return Arrays.stream(constructor.getParameterTypes())
				.filter(RedisConfiguration.class::isAssignableFrom)
				.findFirst()
				.map((type) -> this != NONE && type.isInstance(create()))
				.orElse(this == NONE);
		}

		RedisConfiguration create() {
			return switch (this) {
				case NONE, STANDALONE -> withLogin(new RedisStandaloneConfiguration("stack_redis", 7000));
				case URL -> fromUrl();
				case PRIMARY_ALONE -> withLogin(new RedisStaticMasterReplicaConfiguration("stack_redis", 7000));
				case PRIMARY_AND_REPLICA ->
					withLogin(new RedisStaticMasterReplicaConfiguration("stack_redis", 7000).node("replica", 7001));
				case SOCKET -> new RedisSocketConfiguration("redis.sock");
				case SENTINEL -> new RedisSentinelConfiguration("main", Set.of("sentinel:26379"));
				case CLUSTER -> new RedisClusterConfiguration(List.of("member:7000"));
			};
		}

		private static RedisConfiguration fromUrl() {
			RedisConfiguration server = LettuceConnectionFactory
				.createRedisConfiguration("redis://shop:p1anted@redis:7000/2");
			// Lettuce cannot read a port after an underscore
			((RedisStandaloneConfiguration) server).setHostName("stack_redis");
			return server;
		}

		private static RedisConfiguration withLogin(RedisConfiguration servers) {
			((RedisConfiguration.WithAuthentication) servers).setUsername("shop");
			((RedisConfiguration.WithAuthentication) servers).setPassword("p1anted");
			((RedisConfiguration.WithDatabaseIndex) servers).setDatabase(2);
			return servers;
		}

	}

}
