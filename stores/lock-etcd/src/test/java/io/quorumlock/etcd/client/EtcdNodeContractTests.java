package io.quorumlock.etcd.client;

import java.net.URI;
import java.util.List;

import io.quorumlock.etcd.EtcdSettings;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.testing.RecordNodeContract;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;

/** Runs {@link RecordNodeContract} on a real etcd. */
@Installed("etcd")
@Tag("gate")
class EtcdNodeContractTests extends RecordNodeContract {

	@Override
	protected RecordStore connect() {
		List<URI> members = List.of(EtcdServer.shared().uri());
		return new EtcdRecords(new EtcdSettings(members, "node-contract/", null, null, null, TestTimeouts.LIMIT));
	}

}
