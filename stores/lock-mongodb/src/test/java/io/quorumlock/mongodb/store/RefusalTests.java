package io.quorumlock.mongodb.store;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import javax.net.ssl.SSLContext;

import com.mongodb.MongoClientSettings;
import com.mongodb.client.MongoClient;
import com.mongodb.client.MongoClients;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStoreException;
import io.quorumlock.testkit.EtcdCertificates;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.MongoServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.bson.Document;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests logins, rights and TLS on a single server that requires all of them. */
@Installed({ "mongod", "openssl" })
class RefusalTests {

	private static final String PASSWORD = "p1anted-word";

	private static EtcdCertificates certificates;

	private static MongoServer server;

	@BeforeAll
	static void start(@TempDir Path directory) throws Exception {
		certificates = new EtcdCertificates(directory);
		Path identity = Files.writeString(directory.resolve("server.pem"),
				Files.readString(certificates.certificate("server")) + Files.readString(certificates.key("server")));
		server = MongoServer.start("--auth", "--tlsMode=requireTLS", "--tlsCertificateKeyFile=" + identity,
				"--tlsCAFile=" + certificates.certificate(EtcdCertificates.AUTHORITY));
		try (MongoClient first = MongoClients.create(trusted("", "admin"))) {
			createUser(first, "admin", "root", "root");
		}
		try (MongoClient root = MongoClients.create(trusted("root:" + PASSWORD + "@", "admin"))) {
			createUser(root, "shop", "writer", "readWrite");
			createUser(root, "shop", "reader", "read");
		}
	}

	private static void createUser(MongoClient client, String database, String user, String role) {
		client.getDatabase(database)
			.runCommand(new Document("createUser", user).append("pwd", PASSWORD).append("roles", List.of(role)));
	}

	@AfterAll
	static void stop() {
		if (server != null) {
			server.close();
		}
	}

	private static MongoClientSettings trusted(String login, String database) {
		return withTls("mongodb://" + login + server.address() + "/" + database,
				certificates.context(EtcdCertificates.NAMED_CLIENT));
	}

	private static MongoClientSettings withTls(String uri, SSLContext context) {
		return MongoClientSettings.builder(Stores.settings(uri))
			.applyToSslSettings((ssl) -> ssl.enabled(true).context(context))
			.build();
	}

	@Test
	void roleReadWriteIsEnough() throws Exception {
		try (MongoRecords store = Stores.of(trusted("writer:" + PASSWORD + "@", "shop"), "shop", TestTimeouts.LIMIT)) {
			store.open();
			Stores.create(store, RecordStore.MARKER);
			assertThat(store.read(List.of(RecordStore.MARKER)).origin()).isNotEmpty();
			assertThat(store.list("a", "").records()).hasSize(1);
			assertThat(store.wasUsed()).isFalse();
			CompletableFuture<Void> started = new CompletableFuture<>();
			CompletableFuture<String> heard = new CompletableFuture<>();
			new Thread(() -> store.listen(() -> started.complete(null), heard::complete)).start();
			started.get();
			store.publish("hello");
			assertThat(heard.get()).isEqualTo("hello");
		}
	}

	@Test
	void wrongOrMissingLoginIsExplained() {
		assertRefused(trusted("writer:wrong-" + PASSWORD + "@", "shop"), Kind.CREDENTIALS, "refused the login");
		assertRefused(trusted("writer:" + PASSWORD + "@", "admin"), Kind.CREDENTIALS, "'authSource'");
		assertRefused(trusted("", "shop"), Kind.CREDENTIALS, "requires a login");
	}

	@Test
	void missingRightIsExplained() {
		assertRefused(trusted("reader:" + PASSWORD + "@", "shop"), Kind.PERMISSION,
				"grant it the role 'readWrite' on the database 'shop'");
	}

	@Test
	void wrongTlsIsExplained() throws Exception {
		assertRefused(withTls(server.uri(), SSLContext.getDefault()), Kind.TLS, "check the SSL bundle");
		assertRefused(Stores.settings("mongodb://" + server.address() + "/?tls=true"), Kind.TLS,
				"has no SSL bundle, so the JVM's trust store");
		assertRefused(Stores.settings(server.uri()), Kind.UNREACHABLE, "whether the server requires TLS");
		// The kind depends on whether the alert or the end of the connection comes first
		assertThat(failure(withTls(server.uri(), certificates.context(null)), TestTimeouts.LIMIT))
			.hasMessageContaining("whether it requires a client certificate");
	}

	@Test
	void unreachableServerIsReportedWithoutWaitingForTheTimeout() {
		try (FaultProxy proxy = FaultProxy.start(server.port())) {
			proxy.refuse();
			assertThat(failure(Stores.settings("mongodb://127.0.0.1:" + proxy.port()), Duration.ofDays(1)).problem()
				.kind()).isEqualTo(Kind.UNREACHABLE);
		}
	}

	@Test
	void silentServerIsReported() {
		try (FaultProxy proxy = FaultProxy.start(server.port())) {
			proxy.stall();
			assertThat(failure(Stores.settings("mongodb://127.0.0.1:" + proxy.port()), Duration.ofMillis(200)).problem()
				.kind()).isEqualTo(Kind.SILENT);
		}
	}

	private static void assertRefused(MongoClientSettings settings, Kind kind, String reason) {
		RecordStoreException failure = failure(settings, TestTimeouts.LIMIT);
		assertThat(failure.problem().reason()).contains(reason).doesNotContain(PASSWORD);
		assertThat(failure.problem().kind()).isEqualTo(kind);
	}

	private static RecordStoreException failure(MongoClientSettings settings, Duration timeout) {
		try (MongoRecords store = Stores.of(settings, "shop", timeout)) {
			return assertThatExceptionOfType(RecordStoreException.class).isThrownBy(() -> {
				store.open();
				Stores.create(store, "refused");
			}).actual();
		}
	}

}
