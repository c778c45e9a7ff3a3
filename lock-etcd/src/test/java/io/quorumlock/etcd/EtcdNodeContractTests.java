package io.quorumlock.etcd;

import io.quorumlock.records.RecordStore;
import io.quorumlock.records.testing.RecordNodeContract;
import io.quorumlock.testkit.EtcdServer;
import io.quorumlock.testkit.Patience;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;

/** Runs {@link RecordNodeContract} on a real etcd. */
@Installed("etcd")
@Tag("once")
class EtcdNodeContractTests extends RecordNodeContract {

	@Override
	protected RecordStore connect() {
		return new EtcdRecords(EtcdSettings.of(EtcdServer.shared().uri().toString())
			.withPrefix("node-contract/")
			.withTimeout(Patience.LIMIT));
	}

}
