package io.quorumlock.etcd.client;

import java.net.URI;
import java.util.ArrayList;

import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.FaultProxy;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

@Installed("etcd")
class EtcdWatchStreamTests {

	@RegisterExtension
	final Clients clients = new Clients();

	@Test
	void brokenConnectionIsReported() {
		FaultProxy proxy = this.clients.closeLater(FaultProxy.start(EtcdServer.shared().port()));
		EtcdRecords store = this.clients.open(this.clients.settings(URI.create("http://127.0.0.1:" + proxy.port())));
		Clients.assertProblem(() -> store.listen(proxy::reset, new ArrayList<String>()::add), Kind.UNREACHABLE,
				"was closed");
	}

	@Test
	void missingRightIsReported() {
		EtcdServer server = this.clients.closeLater(EtcdServer.start("--bcrypt-cost=4"));
		// The user may read the latest message, but may not watch the marker
		server.addUser("shop", "p1anted", "READ", this.clients.prefix() + "~" + EtcdRequests.MESSAGES);
		server.enableAuthentication();
		EtcdRecords store = this.clients
			.closeLater(new EtcdRecords(this.clients.settings(server.uri()).withUser("shop", "p1anted")));
		assertThat(Clients.succeeds(store::open)).isFalse();
		Clients.assertProblem(() -> store.listen(store::close, new ArrayList<String>()::add), Kind.PERMISSION,
				"grant-permission");
	}

}
