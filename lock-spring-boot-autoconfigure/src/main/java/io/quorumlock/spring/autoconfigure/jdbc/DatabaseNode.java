package io.quorumlock.spring.autoconfigure.jdbc;

import io.quorumlock.jdbc.node.JdbcLeaseNode;
import io.quorumlock.jdbc.store.InstanceRows;
import io.quorumlock.node.set.NodeSetGuardSettings;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.spring.autoconfigure.store.StoreConnector;

/**
 * The application's database as a node, which keeps the locks either alone or in a quorum
 * with other stores.
 */
interface DatabaseNode extends StoreConnector {

	/** The entry in {@code lock.nodes} that stands for the database. */
	String NAME = InstanceRows.NODE;

	@Override
	default NodeSetGuardSettings guardSettings(RegisteredLockManager member, boolean refuses) {
		return JdbcLeaseNode.guardSettings(member, refuses);
	}

}
