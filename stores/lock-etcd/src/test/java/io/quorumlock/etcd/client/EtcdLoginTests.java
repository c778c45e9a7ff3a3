package io.quorumlock.etcd.client;

import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.junit.Installed;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests with a server that demands a user and a password. */
@Installed("etcd")
class EtcdLoginTests {

	private static EtcdServer server;

	@RegisterExtension
	final Clients clients = new Clients();

	private final EtcdSettings anonymous = this.clients.settings(server.uri())
		.withPrefix("shop/" + this.clients.prefix());

	private final EtcdSettings settings = this.anonymous.withUser("shop", "p1anted ä");

	@BeforeAll
	static void startServer() {
		server = EtcdServer.start("--bcrypt-cost=4", "--auth-token-ttl=2");
		server.addUser("shop", "p1anted ä", "READWRITE", "shop/");
		server.addUser("reader", "p1anted", "READ", "shop/");
		server.enableAuthentication();
	}

	@AfterAll
	static void stopServer() {
		server.close();
	}

	@Test
	@RealTime
	void userWithTheDocumentedRightCanDoEverythingAlsoAfterItsTokenHasExpired() throws InterruptedException {
		EtcdRecords store = this.clients.open(this.settings);
		List<String> texts = new CopyOnWriteArrayList<>();
		Thread.sleep(3500);
		String version = Clients.create(store, "key");
		assertThat(store.list("k", "").records()).containsOnlyKeys("key");
		assertThat(store.write(List.of(new Write("key", version, null)), Clients.ONLY_MARKER).versions()).hasSize(1);
		CompletableFuture<Void> ended = Clients.listen(store, texts::add);
		store.publish("hello");
		Await.until("the message has arrived", () -> texts, (seen) -> seen.contains("hello"));
		assertThat(ended).isNotDone();
	}

	@Test
	void requestInPartsNeedsTheDocumentedRight() {
		TransactionLimitsTests.assertLargestWriteWithConflicts(this.clients.open(this.settings));
		EtcdRecords reader = this.clients.closeLater(new EtcdRecords(this.anonymous.withUser("reader", "p1anted")));
		Clients.assertProblem(reader::open, Kind.PERMISSION, "readwrite shop/");
		Clients.assertProblem(() -> reader.write(TransactionLimitsTests.creations(200, Set.of()), List.of()),
				Kind.PERMISSION, "readwrite shop/");
	}

	@Test
	void logsInAgainAfterARestart() {
		EtcdRecords store = this.clients.open(this.settings);
		server.restart();
		Await.until("the store is open again", () -> Clients.succeeds(store::open));
		assertThat(Clients.create(store, "key")).isNotEmpty();
	}

	@Test
	void wrongOrMissingLoginIsExplained() {
		Clients.assertProblem(() -> this.clients.open(this.anonymous), Kind.CREDENTIALS, "Set lock.etcd.username");
		Clients.assertProblem(() -> this.clients.open(this.anonymous.withUser("shop", "wrong \"p1anted\"")),
				Kind.CREDENTIALS, "rejected the user name or the password");
	}

	@Test
	void missingRightIsExplained() {
		Clients.assertProblem(() -> this.clients.open(this.settings.withPrefix("other/")), Kind.PERMISSION,
				"--prefix=true readwrite other/");
		Clients.assertProblem(() -> this.clients.open(this.anonymous.withUser("reader", "p1anted")), Kind.PERMISSION,
				"readwrite shop/");
	}

	@Test
	void userIsHarmlessBeforeAuthenticationIsEnabled() {
		EtcdSettings open = this.clients.settings(EtcdServer.shared().uri()).withUser("shop", "p1anted");
		assertThat(Clients.create(this.clients.open(open), "key")).isNotEmpty();
	}

}
