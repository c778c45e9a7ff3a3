package io.quorumlock.mongodb.store;

import io.quorumlock.records.node.RecordStore;
import io.quorumlock.records.testing.RecordStoreContract;
import io.quorumlock.testkit.MongoShardedCluster;
import io.quorumlock.testkit.junit.Installed;

/** Runs {@link RecordStoreContract} behind two routers. */
@Installed({ "mongod", "mongos" })
class ShardedStoreContractTests extends RecordStoreContract {

	@Override
	protected RecordStore connect() {
		return Stores.of(MongoShardedCluster.shared().uri(), "storeContract");
	}

}
