package io.quorumlock.mongodb.store;

/** The kinds of MongoDB in which locks can be kept. */
enum MongoTopology {

	SINGLE_SERVER,

	REPLICA_SET,

	/** An unsharded collection lives on one shard, which is a replica set. */
	SHARDED_CLUSTER;

	boolean hasElections() {
		return this != SINGLE_SERVER;
	}

}
