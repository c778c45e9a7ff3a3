package io.quorumlock.etcd.client;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;

import javax.net.ServerSocketFactory;

import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.records.node.RecordStore.Write;
import io.quorumlock.records.node.RecordStoreException;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.EtcdCertificates;
import io.quorumlock.testkit.EtcdGrpcProxy;
import io.quorumlock.testkit.EtcdMembers;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.FreePorts;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.catchThrowableOfType;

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
	void portThatSpeaksOnlyGrpc() throws IOException {
		GrpcOnlyPort port = this.clients
			.closeLater(new GrpcOnlyPort(EtcdServer.shared(), ServerSocketFactory.getDefault(), 0));
		awaitProblem(this.clients.settings(port.uri()), Kind.REFUSED, "--listen-client-http-urls");
	}

	@Test
	@Installed({ "etcd", "openssl" })
	void portThatSpeaksOnlyGrpcOverTls(@TempDir Path directory) throws IOException {
		EtcdCertificates certificates = new EtcdCertificates(directory);
		GrpcOnlyPort port = this.clients.closeLater(new GrpcOnlyPort(EtcdServer.shared(),
				certificates.context(EtcdCertificates.CLIENT).getServerSocketFactory(), 0));
		awaitProblem(this.clients.settings(port.uri()).withSsl(() -> certificates.context(null)), Kind.REFUSED,
				"--listen-client-http-urls");
	}

	@Test
	void portThatSpeaksOnlyGrpcAfterARestart() throws IOException {
		EtcdServer server = start();
		EtcdRecords store = this.clients.open(this.clients.settings(server.uri()));
		server.kill();
		this.clients.closeLater(new GrpcOnlyPort(EtcdServer.shared(), ServerSocketFactory.getDefault(), server.port()));
		awaitProblem(store, Kind.REFUSED, "--listen-client-http-urls");
	}

	@Test
	void grpcProxy() {
		EtcdGrpcProxy proxy = this.clients.closeLater(EtcdGrpcProxy.start(EtcdServer.shared()));
		awaitProblem(this.clients.settings(proxy.uri()), Kind.UNSUPPORTED, "gRPC proxy");
	}

	@Test
	void portsForPeersAndForMetrics() {
		URI metrics = URI.create("http://127.0.0.1:" + FreePorts.next());
		URI peers = URI.create("http://127.0.0.1:" + (start("--listen-metrics-urls=" + metrics).port() + 1));
		awaitProblem(this.clients.settings(metrics), Kind.UNSUPPORTED, "port for metrics");
		awaitProblem(this.clients.settings(peers), Kind.UNSUPPORTED, "port for peers");
	}

	@Test
	void hostThatIsNotOnTheWhitelist() {
		awaitProblem(this.clients.settings(start("--host-whitelist=etcd-1").uri()), Kind.REFUSED, "--host-whitelist");
	}

	@Test
	void clusterWithoutAMajorityIsAnOutage() {
		EtcdMembers cluster = this.clients.closeLater(EtcdMembers.start());
		EtcdRecords store = this.clients.open(this.clients.settings(cluster.uris().toArray(URI[]::new)));
		cluster.members().subList(0, 2).forEach(EtcdServer::kill);
		awaitProblem(store, Kind.UNREACHABLE, "etcd has no leader");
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

	private void awaitProblem(EtcdSettings settings, Kind kind, String reason) {
		awaitProblem(this.clients.closeLater(new EtcdRecords(settings)), kind, reason);
	}

	/** On a slow machine, the requests that examine a port may take several attempts. */
	private static void awaitProblem(EtcdRecords store, Kind kind, String reason) {
		Await.until("the problem is explained", () -> catchThrowableOfType(RecordStoreException.class, store::open),
				(seen) -> seen != null && seen.problem().kind() == kind && seen.problem().reason().contains(reason));
	}

	private EtcdServer start(String... options) {
		return this.clients.closeLater(EtcdServer.start(options));
	}

}
