package io.quorumlock.spring.autoconfigure.redis;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;

import io.lettuce.core.ReadFrom;
import io.quorumlock.redis.script.ServerInfo;
import io.quorumlock.spring.autoconfigure.redis.LockConnectionDetails.Node;
import io.quorumlock.spring.fake.Warnings;
import io.quorumlock.spring.time.CallbackThreads;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.RedisStaticMasterReplicaConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests where the locks go if {@link FactoryServerCheck} asks real servers. Only the
 * choice is tested, so nothing connects to {@code localhost:6379}.
 */
class FactoryServerCheckTests {

	private static final Node LOCALHOST = Node.of("localhost", 6379);

	private static final String HOST = "127.0.0.1";

	private final List<DisposableBean> factories = new ArrayList<>();

	/** Asks on the thread of the test, so that a slow machine misses no answer. */
	private Executor executor = Runnable::run;

	@AfterEach
	void stopFactories() throws Exception {
		for (DisposableBean factory : this.factories) {
			factory.destroy();
		}
	}

	@Test
	void cacheLeavesOnlyThoseLocksOnLocalhostThatWereThere() {
		try (RedisServer cache = RedisServer.start("--maxmemory-policy", "allkeys-lru", "--maxmemory", "100mb",
				"--requirepass", "p1anted")) {
			RedisStandaloneConfiguration server = new RedisStandaloneConfiguration(HOST, cache.port());
			server.setPassword("p1anted");
			RedisStaticMasterReplicaConfiguration listed = listed(cache.port());
			listed.setPassword("p1anted");
			LettuceConnectionFactory lettuce = started(new LettuceConnectionFactory(server));
			JedisConnectionFactory jedis = jedis(server);
			for (Object factory : List.of(fromUrl("redis://p1anted@" + HOST + ":" + cache.port()), lettuce(listed),
					proxy(lettuce), proxy(jedis))) {
				assertStays("allkeys-lru", false, factory);
			}
			assertMoves(cache.port(), false, lettuce);
			assertMoves(cache.port(), false, jedis);
		}
	}

	@Test
	void fitServerIsUsedAndItsRisksAreLeftToTheHandshake() {
		try (RedisServer server = RedisServer.start("--maxmemory-policy", "allkeys-lru");
				Warnings risks = new Warnings(ServerInfo.class)) {
			assertMoves(server.port(), false, fromUrl(server.uri()));
			assertMoves(server.port(), false, proxy(jedis(new RedisStandaloneConfiguration(HOST, server.port()))));
			assertThat(risks.messages()).isEmpty();
		}
	}

	@Test
	void primaryCountsAlthoughTheApplicationReadsFromReplicas() {
		try (RedisServer primary = RedisServer.start(); RedisServer replica = RedisServer.start()) {
			replica.execute("REPLICAOF " + HOST + " " + primary.port());
			assertStays("it is a replica", false, fromUrl(replica.uri()));
			assertStays("it is a replica", true, lettuce(listed(replica.port())));
			assertMoves(replica.port(), true, lettuce(listed(replica.port()).node(HOST, FreePorts.next())));

			Object both = lettuce(listed(replica.port()).node(HOST, primary.port()));
			assertMoves(replica.port(), true, both);
			primary.execute("CONFIG SET maxmemory-policy allkeys-lru");
			primary.execute("CONFIG SET maxmemory 100mb");
			assertStays("allkeys-lru", true, both);
			assertStays("allkeys-lru", true, lettuce(listed(primary.port()).node(HOST, replica.port())));
		}
	}

	@Test
	void memberOfAClusterNeedsAllowFailover() {
		try (RedisServer member = RedisServer.startMember(true)) {
			Object factory = fromUrl(member.uri());
			assertStays("Redis Cluster", false, factory);
			assertMoves(member.port(), true, factory);
		}
	}

	@Test
	void serverThatIsDownIsUsed() {
		int port = FreePorts.next();
		assertMoves(port, false, fromUrl("redis://" + HOST + ":" + port));
		assertMoves(port, false, proxy(jedis(new RedisStandaloneConfiguration(HOST, port))));
	}

	@Test
	@RealTime
	void frozenServerIsUsedWithoutItsAnswer() {
		try (RedisServer cache = RedisServer.start("--maxmemory-policy", "allkeys-lru", "--maxmemory", "100mb")) {
			List<Thread> threads = new ArrayList<>();
			this.executor = (task) -> {
				threads.add(new Thread(task));
				threads.get(0).start();
			};
			// The factory itself connects when it starts
			Object factory = proxy(jedis(new RedisStandaloneConfiguration(HOST, cache.port())));
			cache.pause();
			assertMoves(cache.port(), false, factory);
			assertThat(threads).singleElement().matches(Thread::isAlive);
			cache.resume();
			Await.until("the request has ended", () -> !threads.get(0).isAlive());
		}
	}

	/** The context has no lock manager, which would connect to {@code localhost}. */
	@Test
	void factoryBeanIsAskedWhileTheContextStarts() {
		try (RedisServer cache = RedisServer.start("--maxmemory-policy", "allkeys-lru", "--maxmemory", "100mb")) {
			new ApplicationContextRunner()
				.withConfiguration(
						AutoConfigurations.of(DataRedisAutoConfiguration.class, RedisLockAutoConfiguration.class))
				.withBean(CallbackThreads.class, () -> new CallbackThreads(this.executor, () -> {
				}))
				.withBean(RedisConnectionFactory.class,
						() -> new LettuceConnectionFactory(
								LettuceConnectionFactory.createRedisConfiguration(cache.uri())))
				.withBean(String.class, () -> "", (bean) -> bean.setDependsOn("lockConnectionDetails"))
				.run((context) -> assertThat(context.getBean(LockConnectionDetails.class).getNodes().get(0).name())
					.isEqualTo(LOCALHOST.name()));
		}
	}

	private void assertStays(String reason, boolean allowFailover, Object factory) {
		try (Warnings warnings = new Warnings(FactoryConnectionDetails.class)) {
			assertThat(choose(allowFailover, factory)).isEqualTo(LOCALHOST);
			assertThat(warnings.messages()).singleElement()
				.asString()
				.contains("Locks are on localhost:6379", reason, "'lock.nodes=redis://localhost:6379'")
				.doesNotContain("p1anted");
		}
	}

	private void assertMoves(int port, boolean allowFailover, Object factory) {
		try (Warnings warnings = new Warnings(FactoryConnectionDetails.class)) {
			assertThat(choose(allowFailover, factory).name()).isEqualTo(HOST + ":" + port);
			assertThat(warnings.messages()).isEmpty();
		}
	}

	private Node choose(boolean allowFailover, Object factory) {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		beans.registerSingleton("factory", factory);
		return FactoryConnectionDetails
			.choose(() -> List.of(LOCALHOST), beans.getBeanProvider(RedisConnectionFactory.class), allowFailover,
					this.executor)
			.getNodes()
			.get(0);
	}

	private Object fromUrl(String url) {
		return lettuce(LettuceConnectionFactory.createRedisConfiguration(url));
	}

	private Object lettuce(RedisConfiguration servers) {
		return started(new LettuceConnectionFactory(servers,
				LettuceClientConfiguration.builder().readFrom(ReadFrom.REPLICA_PREFERRED).build()));
	}

	private LettuceConnectionFactory started(LettuceConnectionFactory factory) {
		this.factories.add(factory);
		factory.afterPropertiesSet();
		return factory;
	}

	private JedisConnectionFactory jedis(RedisStandaloneConfiguration server) {
		JedisConnectionFactory factory = new JedisConnectionFactory(server,
				JedisClientConfiguration.builder()
					.connectTimeout(TestTimeouts.LIMIT)
					.readTimeout(TestTimeouts.LIMIT)
					.build());
		this.factories.add(factory);
		factory.afterPropertiesSet();
		return factory;
	}

	private static RedisStaticMasterReplicaConfiguration listed(int port) {
		return new RedisStaticMasterReplicaConfiguration(HOST, port);
	}

	private static Object proxy(Object factory) {
		return new ProxyFactory(factory).getProxy();
	}

}
