package io.quorumlock.mongodb;

import io.quorumlock.records.RecordStore;
import io.quorumlock.records.testing.RecordStoreContract;
import io.quorumlock.testkit.MongoReplicaSet;
import io.quorumlock.testkit.junit.Installed;

/** Runs {@link RecordStoreContract} on a replica set. */
@Installed("mongod")
class MongoStoreContractTests extends RecordStoreContract {

	@Override
	protected RecordStore connect() {
		return Stores.of(MongoReplicaSet.shared().uri(), "storeContract");
	}

}
