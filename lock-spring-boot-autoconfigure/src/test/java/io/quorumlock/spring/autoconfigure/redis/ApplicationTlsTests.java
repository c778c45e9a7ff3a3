package io.quorumlock.spring.autoconfigure.redis;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.SslOptions;
import io.lettuce.core.SslVerifyMode;
import io.lettuce.core.internal.HostAndPort;
import io.lettuce.core.resource.MappingSocketAddressResolver;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.RedisBinary;
import io.quorumlock.testkit.RedisServer;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.data.redis.autoconfigure.ClientResourcesBuilderCustomizer;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests for the TLS settings that an application gives to its own client in code. */
@Installed(TlsTests.PROGRAM)
class ApplicationTlsTests {

	private static final String PASSWORD = "spring.data.redis.password=p1anted-secret";

	private static GeneratedCertificate certificate;

	private static int port;

	private static RedisServer server;

	@BeforeAll
	static void start(@TempDir Path directory) throws Exception {
		certificate = GeneratedCertificate.create(directory, "server", "dns:localhost");
		port = FreePorts.next();
		server = start(port, "--requirepass", "p1anted-secret");
	}

	@AfterAll
	static void stop() {
		if (server != null) {
			server.close();
		}
	}

	@Test
	void passwordIsEncryptedIfOnlyACustomizerAsksForTls() throws Exception {
		try (RecordingRelay relay = new RecordingRelay(port)) {
			RedisApplication.on(relay.port(), (client) -> client.clientOptions(trust()).useSsl())
				.withPropertyValues(PASSWORD)
				.run(RedisApplication::writesAndLocks);
			assertThat(relay.hasSeen("p1anted")).isFalse();
			RedisApplication.on(relay.port())
				.withPropertyValues(PASSWORD)
				.run((context) -> RedisApplication.reports(context, "accept only TLS on this port"));
			assertThat(relay.hasSeen("p1anted")).as("without the customizer").isTrue();
		}
	}

	@Test
	void passwordIsWithheldFromATlsPortIfNoFactoryNamesTheServer() throws Exception {
		try (RecordingRelay relay = new RecordingRelay(port)) {
			withUnrelatedFactory(relay.port())
				.run((context) -> RedisApplication.reports(context, "accept only TLS on this port"));
			assertThat(relay.hasSeen("HELLO")).isTrue();
			assertThat(relay.hasSeen("p1anted")).isFalse();
		}

		withUnrelatedFactory(server.port()).run(RedisApplication::locks);
	}

	private static ApplicationContextRunner withUnrelatedFactory(int serverPort) {
		return RedisApplication.on(serverPort)
			.withPropertyValues(PASSWORD)
			.withBean(LettuceConnectionFactory.class, () -> new LettuceConnectionFactory("127.0.0.1", server.port()));
	}

	@Test
	void peerIsVerifiedByDefault() {
		RedisApplication.on(port, (client) -> client.useSsl())
			.run((context) -> RedisApplication.reports(context, "TLS handshake failed"));
	}

	@Test
	void peerIsNotVerifiedIfTheApplicationSaysSo() {
		RedisApplication.on(port, (client) -> client.useSsl().disablePeerVerification())
			.withPropertyValues("spring.data.redis.url=rediss://:p1anted-secret@localhost:" + port)
			.run(RedisApplication::writesAndLocks);
	}

	@Test
	void trustInCodeReplacesThatOfTheJvm() {
		RedisApplication.on(port, (client) -> client.clientOptions(trust()))
			.withPropertyValues(PASSWORD, "spring.data.redis.ssl.enabled=true")
			.run(RedisApplication::writesAndLocks);
	}

	@Test
	void verifyModeAppliesToABundle() {
		RedisApplication.on(port, (client) -> client.useSsl().verifyPeer(SslVerifyMode.CA))
			.withPropertyValues(PASSWORD, "spring.data.redis.host=127.0.0.1", "spring.data.redis.ssl.bundle=redis",
					"spring.ssl.bundle.pem.redis.truststore.certificate=" + certificate.certificate().toUri())
			.run(RedisApplication::writesAndLocks);
	}

	@Test
	void listedNodesTakeNothingFromTheApplication() {
		RedisApplication.on(port, (client) -> client.useSsl().disablePeerVerification())
			.withPropertyValues("lock.nodes=rediss://localhost:" + port)
			.run((context) -> RedisApplication.reports(context, "TLS handshake failed"));
	}

	@Test
	void redirectionToAnIpAddressNeedsTheResolverOfTheApplication() {
		int entryPort = FreePorts.next();
		int ownerPort = FreePorts.next();
		int bus = FreePorts.next();
		try (RedisServer entry = member(entryPort, FreePorts.next()); RedisServer owner = member(ownerPort, bus)) {
			owner.execute("CLUSTER ADDSLOTSRANGE 0 16383");
			entry.execute("CLUSTER MEET 127.0.0.1 " + ownerPort + " " + bus);
			ApplicationContextRunner application = RedisApplication
				.on(entryPort, (client) -> client.clientOptions(trust()).useSsl())
				.withPropertyValues("lock.allow-failover=true",
						"spring.data.redis.cluster.nodes=localhost:" + entryPort);
			application.run((context) -> RedisApplication.reports(context,
					"at 127.0.0.1:" + ownerPort + ", to which the Redis Cluster has redirected: TLS handshake failed"));
			MappingSocketAddressResolver resolver = MappingSocketAddressResolver
				.create((HostAndPort address) -> HostAndPort.of("localhost", address.getPort()));
			application
				.withBean(ClientResourcesBuilderCustomizer.class,
						() -> (resources) -> resources.socketAddressResolver(resolver))
				.run((context) -> {
					// Waits until the cluster is up
					RedisApplication.locks(context);
					RedisApplication.writesAndLocks(context);
				});
		}
	}

	private static RedisServer member(int port, int bus) {
		return start(port, "--cluster-enabled", "yes", "--tls-cluster", "yes", "--cluster-port", Integer.toString(bus));
	}

	private static ClientOptions trust() {
		return ClientOptions.builder()
			.sslOptions(SslOptions.builder().trustManager(certificate.certificate().toFile()).build())
			.build();
	}

	private static RedisServer start(int port, String... options) {
		String file = certificate.certificate().toString();
		List<String> all = new ArrayList<>(
				List.of("--tls-port", Integer.toString(port), "--tls-cert-file", file, "--tls-ca-cert-file", file,
						"--tls-key-file", certificate.key().toString(), "--tls-auth-clients", "no"));
		all.addAll(List.of(options));
		return RedisServer.start(RedisBinary.installed(TlsTests.PROGRAM).orElseThrow(), all.toArray(String[]::new));
	}

}
