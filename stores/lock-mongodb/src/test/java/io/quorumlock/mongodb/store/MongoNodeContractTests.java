package io.quorumlock.mongodb.store;

import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.testing.RecordNodeContract;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.junit.Installed;
import org.junit.jupiter.api.Tag;

/** Runs {@link RecordNodeContract} on a replica set. */
@Installed("mongod")
@Tag("gate")
class MongoNodeContractTests extends RecordNodeContract {

	@Override
	protected RecordStore connect() {
		return Stores.of(MongoReplicaSet.shared().uri(), "nodeContract");
	}

}
