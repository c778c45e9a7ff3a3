package io.quorumlock.spring.autoconfigure.jdbc;

import io.quorumlock.jdbc.node.JdbcLeaseNode;
import io.quorumlock.jdbc.store.InstanceRows;
import io.quorumlock.node.set.Member;
import io.quorumlock.node.set.NodeSetGuardSettings;
import io.quorumlock.spring.autoconfigure.store.Store;

/**
 * The application's database as a node, which keeps the locks either alone or in a quorum
 * with other stores.
 */
interface DatabaseNode extends Store {

	/** The entry in {@code lock.nodes} that stands for the database. */
	String NAME = InstanceRows.NODE;

	@Override
	default NodeSetGuardSettings guardSettings(Member member, boolean refuses) {
		return JdbcLeaseNode.guardSettings(member, refuses);
	}

}
