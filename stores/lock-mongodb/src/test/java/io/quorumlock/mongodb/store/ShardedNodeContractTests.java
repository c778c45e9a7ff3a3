package io.quorumlock.mongodb.store;

import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.testing.RecordNodeContract;
import io.quorumlock.testkit.MongoShardedCluster;
import io.quorumlock.testkit.junit.Installed;

/** Runs {@link RecordNodeContract} behind two routers. */
@Installed({ "mongod", "mongos" })
class ShardedNodeContractTests extends RecordNodeContract {

	@Override
	protected RecordStore connect() {
		return Stores.of(MongoShardedCluster.shared().uri(), "nodeContract");
	}

}
