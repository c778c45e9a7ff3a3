package io.quorumlock.etcd;

import java.util.List;

import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.records.RecordStore.Write;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests for the reasons that a server gives which is not fit for locks. */
@Installed("etcd")
class EtcdMisconfigurationTests {

	@RegisterExtension
	final Clients clients = new Clients();

	@Test
	void serverThatIsDownOrHasNoGateway() {
		EtcdServer server = start("--enable-grpc-gateway=false");
		EtcdSettings settings = this.clients.settings(server.uri());
		Clients.assertProblem(() -> this.clients.open(settings), Kind.UNSUPPORTED, "--enable-grpc-gateway=true");
		server.kill();
		Clients.assertProblem(() -> this.clients.open(settings), Kind.UNREACHABLE,
				"127.0.0.1:" + server.port() + " accepts no connection");
	}

	@Test
	void serverWithLowLimits() {
		EtcdServer server = start("--max-txn-ops=4", "--quota-backend-bytes=500000");
		EtcdRecords store = this.clients.open(this.clients.settings(server.uri()));
		Clients.assertProblem(() -> store.read(List.of("b", "c", "d", "e", "a")), Kind.REFUSED, "--max-txn-ops");
		Clients.assertProblem(() -> {
			for (int i = 0; i < 1000; i++) {
				store.write(List.of(new Write("key" + i, null, "t".repeat(100_000))), List.of());
			}
		}, Kind.REFUSED, "NOSPACE");
		Clients.assertProblem(store::open, Kind.REFUSED, "NOSPACE");
	}

	@Test
	void membersOfDifferentClusters() {
		EtcdRecords store = this.clients
			.closeLater(new EtcdRecords(this.clients.settings(EtcdServer.shared().uri(), start().uri())));
		// On a slow machine, the second answer may come after the first attempt
		Await.until("the members are refused", () -> !Clients.succeeds(store::open));
		Clients.assertProblem(store::open, Kind.NODE_SET, "belong to different etcd clusters");
	}

	private EtcdServer start(String... options) {
		return this.clients.closeLater(EtcdServer.start(options));
	}

}
