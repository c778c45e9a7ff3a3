package io.quorumlock.spring.autoconfigure.redis;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.lettuce.core.resource.SocketAddressResolver;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.NodeHealth;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.StoreChoiceAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.etcd.EtcdLockAutoConfiguration;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.ChildJvm;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.RedisSentinel;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.ClientResourcesBuilderCustomizer;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests applications whose stores have names, with the JVM's own resolver. Each runs in a
 * JVM that knows only the names in a file of the test.
 */
@RealTime
class HostNameTests {

	private static final String REPLY = "= ";

	private static final String NO_CACHE = "-Dsun.net.inetaddr.ttl=0";

	/** Gives the application a resolver that finds every name on this machine. */
	private static final String OWN_RESOLVER = "test.own-resolver=true";

	private final List<String> log = new CopyOnWriteArrayList<>();

	@TempDir
	Path directory;

	@Test
	void listedServerIsFollowed() throws IOException {
		try (RedisServer server = RedisServer.shared()) {
			assertFollows("lock.nodes=redis://stack_store:" + server.port());
		}
	}

	@Test
	void sentinelIsFollowed() throws IOException {
		try (RedisServer server = RedisServer.start();
				RedisSentinel sentinel = RedisSentinel.watch("main", server, 0)) {
			assertFollows("lock.allow-failover=true", "spring.data.redis.sentinel.master=main",
					"spring.data.redis.sentinel.nodes=stack_store:" + sentinel.port());
		}
	}

	@Test
	void clusterIsFollowed() throws IOException {
		try (RedisServer member = RedisServer.startMember(true)) {
			assertFollows("lock.allow-failover=true", "spring.data.redis.cluster.nodes=stack_store:" + member.port());
		}
	}

	@Test
	@Installed("etcd")
	void etcdIsFollowed() throws IOException {
		EtcdServer server = EtcdServer.shared();
		assertFollows("lock.nodes=etcd://stack_store:" + server.port());
		assertFollows("lock.nodes=etcd://store:" + server.port());
	}

	@Test
	void resolverOfTheApplicationTakesPrecedence() throws IOException {
		pointNamesAt("::1");
		try (RedisServer server = RedisServer.shared();
				ChildJvm application = start(NO_CACHE, "spring.data.redis.host=stack_store",
						"spring.data.redis.port=" + server.port(), OWN_RESOLVER)) {
			awaitHealth(application, 0, "voting");
		}
	}

	@Test
	@Installed(TlsTests.PROGRAM)
	void certificateMustHaveTheNameAndNotTheAddress() throws Exception {
		GeneratedCertificate certificate = GeneratedCertificate.create(this.directory, "server",
				"dns:store,ip:127.0.0.1");
		String file = certificate.certificate().toString();
		int port = FreePorts.next();
		pointNamesAt("127.0.0.1");
		try (RedisServer server = RedisServer.start(RedisBinary.installed(TlsTests.PROGRAM).orElseThrow(), "--tls-port",
				Integer.toString(port), "--tls-cert-file", file, "--tls-ca-cert-file", file, "--tls-key-file",
				certificate.key().toString(), "--tls-auth-clients", "no");
				ChildJvm application = start(NO_CACHE,
						"lock.nodes=rediss://store:%d,rediss://other:%<d,rediss://stack_store:%<d".formatted(port),
						"lock.ssl.bundle=locks",
						"spring.ssl.bundle.pem.locks.truststore.certificate=" + certificate.certificate().toUri())) {
			awaitHealth(application, 0, "voting");
			awaitHealth(application, 1, "must name its host");
			awaitHealth(application, 2, "a host name with an underscore");
			assertThat(server.isRunning()).isTrue();
		}
	}

	@Test
	@Installed("etcd")
	void cacheThatNeverExpiresGetsOneWarning() throws IOException {
		pointNamesAt("127.0.0.1");
		try (RedisServer server = RedisServer.shared()) {
			String redis = "redis://store:" + server.port();
			String etcd = "etcd://store:" + EtcdServer.shared().port();
			for (String nodes : List.of(redis, etcd, redis + "," + etcd)) {
				this.log.clear();
				try (ChildJvm application = start("-Dsun.net.inetaddr.ttl=-1", "lock.nodes=" + nodes)) {
					awaitHealth(application, 0, "voting");
				}
				assertThat(this.log).filteredOn((line) -> line.contains("networkaddress.cache.ttl")).hasSize(1);
			}
		}
	}

	private void assertFollows(String... properties) throws IOException {
		// No server of the tests listens there
		pointNamesAt("::1");
		try (ChildJvm application = start(NO_CACHE, properties)) {
			assertThat(application.ask("0")).startsWith(REPLY).doesNotContain(REPLY + "voting");
			pointNamesAt("127.0.0.1");
			awaitHealth(application, 0, "voting");
			assertThat(application.ask("lock")).isEqualTo(REPLY + "locked");
		}
		assertThat(this.log).noneMatch((line) -> line.contains("networkaddress.cache"));
	}

	private static void awaitHealth(ChildJvm application, int node, String text) {
		Await.sparinglyUntil("health says: " + text, () -> application.ask(Integer.toString(node)),
				(seen) -> text.equals("voting") ? seen.equals(REPLY + text) : seen.contains(text));
	}

	private void pointNamesAt(String address) throws IOException {
		Path next = Files.writeString(this.directory.resolve("next"),
				"127.0.0.1 localhost\n" + address + " store stack_store other\n");
		Files.move(next, this.directory.resolve("hosts"), StandardCopyOption.ATOMIC_MOVE);
	}

	private ChildJvm start(String cache, String... properties) throws IOException {
		// The settings of the tests show only errors
		Path logging = Files.writeString(this.directory.resolve("logback.xml"), """
				<configuration>
					<appender name="out" class="ch.qos.logback.core.ConsoleAppender">
						<encoder><pattern>%level %msg%n</pattern></encoder>
					</appender>
					<root level="WARN"><appender-ref ref="out"/></root>
				</configuration>
				""");
		return ChildJvm.of(Application.class)
			.options(ChildJvm.QUICK)
			.options(cache, "-Djdk.net.hosts.file=" + this.directory.resolve("hosts"))
			.options("-Dlogback.configurationFile=" + logging, "-Dspring.data.redis.port=" + FreePorts.next())
			.arguments(properties)
			.errorsAsOutput()
			.start("application", (line) -> !line.startsWith(REPLY) && this.log.add(line));
	}

	/** Takes a lock, or tells the health of the node whose index it is given. */
	static final class Application {

		private Application() {
		}

		public static void main(String[] properties) {
			BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
			new ApplicationContextRunner()
				.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, DataRedisAutoConfiguration.class,
						StoreChoiceAutoConfiguration.class, LockAutoConfiguration.class,
						RedisLockAutoConfiguration.class, EtcdLockAutoConfiguration.class))
				.withInitializer(Unhurried.withoutWaitingForNodes())
				.withPropertyValues("lock.startup-check=none", "lock.restart-guard=0",
						"lock.namespace=names-" + ProcessHandle.current().pid())
				.withPropertyValues(properties)
				.withBean(ClientResourcesBuilderCustomizer.class, () -> (resources) -> {
					if (List.of(properties).contains(OWN_RESOLVER)) {
						resources.socketAddressResolver(
								SocketAddressResolver.create((host) -> InetAddress.getAllByName("127.0.0.1")));
					}
				})
				.run((context) -> {
					for (String line = input.readLine(); line != null; line = input.readLine()) {
						System.out.println(REPLY + answer(context.getBean(LockManager.class), line));
					}
				});
		}

		private static String answer(LockManager locks, String line) throws InterruptedException {
			if (line.equals("lock")) {
				locks.acquire(LeaseRequest.of("job")).close();
				return "locked";
			}
			NodeHealth node = locks.health().toCompletableFuture().join().nodes().get(Integer.parseInt(line));
			return node.voting() ? "voting" : node.detail();
		}

	}

}
