package io.quorumlock.spring.autoconfigure.records;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import com.mongodb.ConnectionString;
import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.autoconfigure.LockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.Unhurried;
import io.quorumlock.spring.autoconfigure.actuate.LockHealthContributorAutoConfiguration;
import io.quorumlock.spring.autoconfigure.etcd.EtcdLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.jdbc.Analysis;
import io.quorumlock.spring.autoconfigure.mongodb.MongoLockAutoConfiguration;
import io.quorumlock.spring.autoconfigure.redis.RedisLockAutoConfiguration;
import io.quorumlock.testing.RecordedLog;
import io.quorumlock.testkit.EtcdCertificates;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.junit.Installed;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.actuate.context.properties.ConfigurationPropertiesReportEndpoint;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.ssl.SslAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.boot.mongodb.autoconfigure.MongoAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests applications whose MongoDB or etcd requires TLS, a client certificate and a
 * login.
 */
@Installed({ "mongod", "etcd", "openssl" })
class ProtectedStoresTests {

	private static final String SECRET = "p1anted-secret";

	private static EtcdCertificates certificates;

	private static MongoServer mongo;

	private static EtcdServer etcd;

	private final RecordedLog log = new RecordedLog("io.quorumlock");

	@BeforeAll
	static void start(@TempDir Path directory) throws IOException {
		certificates = new EtcdCertificates(directory);
		Path identity = Files.writeString(directory.resolve("server.pem"),
				Files.readString(certificates.certificate("server")) + Files.readString(certificates.key("server")));
		mongo = MongoServer.start("--auth", "--tlsMode=requireTLS", "--tlsCertificateKeyFile=" + identity,
				"--tlsCAFile=" + certificates.certificate(EtcdCertificates.AUTHORITY));
		createUser("", "root", "root");
		createUser("root:" + SECRET + "@", "writer", "readWriteAnyDatabase");
		createUser("root:" + SECRET + "@", "reader", "readAnyDatabase");
		etcd = EtcdServer.startWithTls(certificates);
		etcd.addUser("writer", SECRET, "READWRITE", "quorum-lock/");
		etcd.addUser("reader", SECRET, "READ", "quorum-lock/");
		etcd.enableAuthentication();
	}

	private static void createUser(String login, String user, String role) {
		try (MongoClient client = MongoClients.create(MongoClientSettings.builder()
			.applyConnectionString(new ConnectionString("mongodb://" + login + mongo.address()))
			.applyToSslSettings((ssl) -> ssl.enabled(true).context(certificates.context(EtcdCertificates.CLIENT)))
			.build())) {
			client.getDatabase("admin")
				.runCommand(new Document("createUser", user).append("pwd", SECRET).append("roles", List.of(role)));
		}
	}

	@AfterEach
	void closeLog() {
		this.log.close();
	}

	@AfterAll
	static void stop() {
		mongo.close();
		etcd.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "mongodb", "etcd" })
	void locksWorkAndNoSecretIsShown(String store) {
		application(store, "writer", SECRET, true).withInitializer(new Unhurried())
			.withBean(ConfigurationPropertiesReportEndpoint.class,
					() -> new ConfigurationPropertiesReportEndpoint(List.of(), Show.NEVER))
			.run((context) -> {
				context.getBean(LockManager.class).acquire(LeaseRequest.of("report")).close();
				List<Object> shown = new ArrayList<>(List.of(context.getBean(HealthIndicator.class).health()));
				context.getBean(ConfigurationPropertiesReportEndpoint.class)
					.configurationProperties()
					.getContexts()
					.values()
					.forEach((each) -> each.getBeans().values().forEach((bean) -> shown.add(bean.getProperties())));
				Stream.of(context.getBeanDefinitionNames())
					.filter((name) -> name.startsWith("lock"))
					.forEach((name) -> shown.add(context.getBean(name)));
				assertThat(shown + String.join("\n", this.log.lines())).contains("Locks: " + store)
					.doesNotContain(SECRET);
			});
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			mongodb | writer | p1anted-wrong  | true  | Correct the user name, the password and 'authSource'
			mongodb | reader | p1anted-secret | true  | Grant the MongoDB user the role 'readWrite'
			mongodb | writer | p1anted-secret | false | Check that MongoDB is running
			etcd    | writer | p1anted-wrong  | true  | Correct 'lock.etcd.username' and 'lock.etcd.password'
			etcd    | reader | p1anted-secret | true  | the permission 'readwrite'
			etcd    | writer | p1anted-secret | false | Check that a majority of the members are running
			""")
	void failureSaysWhatToChange(String store, String user, String password, boolean isUp, String remedy) {
		application(store, user, password, isUp).withInitializer(Unhurried.withoutWaitingForNodes()).run((context) -> {
			String analysis = Analysis.of(context.getStartupFailure(), new DefaultListableBeanFactory());
			assertThat(analysis).contains("cannot be used for locks", remedy).doesNotContainIgnoringCase("redis");
			assertThat(analysis + String.join("\n", this.log.lines())).doesNotContain("p1anted");
		});
	}

	private static ApplicationContextRunner application(String store, String user, String password, boolean isUp) {
		String bundle = "spring.ssl.bundle.pem.store.";
		ApplicationContextRunner runner = new ApplicationContextRunner()
			.withConfiguration(AutoConfigurations.of(SslAutoConfiguration.class, LockAutoConfiguration.class,
					RedisLockAutoConfiguration.class, MongoLockAutoConfiguration.class, EtcdLockAutoConfiguration.class,
					LockHealthContributorAutoConfiguration.class))
			.withPropertyValues("lock.namespace=shop", "lock.startup-check=fail",
					bundle + "truststore.certificate=file:" + certificates.certificate(EtcdCertificates.AUTHORITY),
					bundle + "keystore.certificate=file:" + certificates.certificate(EtcdCertificates.CLIENT),
					bundle + "keystore.private-key=file:" + certificates.key(EtcdCertificates.CLIENT));
		if (store.equals("etcd")) {
			return runner.withPropertyValues("lock.nodes=etcds://127.0.0.1:" + (isUp ? etcd.port() : FreePorts.next()),
					"lock.etcd.ssl.bundle=store", "lock.etcd.username=" + user, "lock.etcd.password=" + password);
		}
		return runner.withConfiguration(AutoConfigurations.of(MongoAutoConfiguration.class))
			.withPropertyValues("spring.mongodb.host=127.0.0.1",
					"spring.mongodb.port=" + (isUp ? mongo.port() : FreePorts.next()), "spring.mongodb.database=shop",
					"spring.mongodb.username=" + user, "spring.mongodb.password=" + password,
					"spring.mongodb.authentication-database=admin", "spring.mongodb.ssl.bundle=store");
	}

}
