package io.quorumlock.etcd.client;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

import javax.net.ssl.SSLContext;

import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStore.Written;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.EtcdCertificates;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

/** Tests with a server that demands TLS and a client certificate. */
@Installed({ "etcd", "openssl" })
class EtcdTlsTests {

	private static EtcdCertificates certificates;

	private static EtcdServer server;

	@RegisterExtension
	final Clients clients = new Clients();

	@BeforeAll
	static void startServer(@TempDir Path directory) {
		certificates = new EtcdCertificates(directory);
		server = EtcdServer.startWithTls(certificates);
	}

	@AfterAll
	static void stopServer() {
		server.close();
	}

	@Test
	void writesAndListensWithAClientCertificate() {
		EtcdRecords store = this.clients.open(settings(server, EtcdCertificates.NAMED_CLIENT));
		List<String> texts = new CopyOnWriteArrayList<>();
		CompletableFuture<Void> ended = Clients.listen(store, texts::add);
		String text = "t".repeat(800_000);
		Written written = store.write(List.of(new Write("key", null, text)), List.of("key", RecordStore.MARKER));
		assertThat(written.after().records().get("key").text()).isEqualTo(text);
		store.publish("hello");
		Await.until("the message has arrived", () -> texts, (seen) -> seen.contains("hello"));
		assertThat(ended).isNotDone();
	}

	@Test
	void missingClientCertificateIsExplainedAndANewCertificateIsUsed() {
		AtomicReference<SSLContext> context = new AtomicReference<>(certificates.context(null));
		EtcdRecords store = this.clients
			.closeLater(new EtcdRecords(this.clients.settings(server.uri()).withSsl(context::get)));
		for (int i = 0; i < 20; i++) {
			Clients.assertProblem(store::open, Kind.TLS, "client certificate");
		}
		context.set(certificates.context(EtcdCertificates.CLIENT));
		assertThatNoException().isThrownBy(store::open);
	}

	@Test
	void untrustedServerIsExplained() {
		Clients.assertProblem(() -> this.clients.open(this.clients.settings(server.uri())), Kind.TLS, "truststore");
	}

	@Test
	void certificateOfAnotherHostIsRefused() {
		EtcdSettings settings = this.clients.settings(URI.create("https://localhost:" + server.port()))
			.withSsl(() -> certificates.context(EtcdCertificates.CLIENT));
		Clients.assertProblem(() -> this.clients.open(settings), Kind.TLS, "is for another host");
	}

	@Test
	void tlsOnOneSideOnlyIsExplained() {
		URI plain = URI.create("http://127.0.0.1:" + server.port());
		Clients.assertProblem(() -> this.clients.open(this.clients.settings(plain)), Kind.TLS, "requires TLS");
		URI secure = URI.create("https://127.0.0.1:" + EtcdServer.shared().port());
		Clients.assertProblem(() -> this.clients.open(this.clients.settings(secure)), Kind.TLS, "does not use TLS");
	}

	@Test
	void withAuthenticationTheCertificateMustHaveNoCommonName() {
		EtcdServer guarded = this.clients.closeLater(EtcdServer.startWithTls(certificates));
		guarded.addUser("locks", "p1anted", "READWRITE", this.clients.prefix());
		guarded.enableAuthentication();
		Clients.assertProblem(
				() -> this.clients.open(settings(guarded, EtcdCertificates.NAMED_CLIENT).withUser("locks", "p1anted")),
				Kind.TLS, "without a common name");
		EtcdSettings unnamed = settings(guarded, EtcdCertificates.CLIENT);
		Clients.assertProblem(() -> this.clients.open(unnamed), Kind.CREDENTIALS, "Set lock.etcd.username");
		assertThat(Clients.create(this.clients.open(unnamed.withUser("locks", "p1anted")), "key")).isNotEmpty();
	}

	private EtcdSettings settings(EtcdServer target, String client) {
		return this.clients.settings(target.uri()).withSsl(() -> certificates.context(client));
	}

}
