package io.quorumlock.spring.autoconfigure.jdbc;

import java.util.List;

import io.quorumlock.jdbc.JdbcLeaseNode;
import io.quorumlock.jdbc.store.Instances;
import io.quorumlock.node.set.Member;
import io.quorumlock.node.set.NodeSetGuard;
import io.quorumlock.node.set.NodeSetGuardSettings;
import io.quorumlock.spring.autoconfigure.store.Store;

/**
 * The application's database as a node, which keeps the locks either alone or in a quorum
 * with other stores.
 */
public interface DatabaseNode extends Store {

	/** The entry in {@code lock.nodes} that stands for the database. */
	String NAME = Instances.NODE;

	@Override
	default NodeSetGuardSettings guardSettings(Member member, boolean refuses) {
		return JdbcLeaseNode.guardSettings(member, refuses);
	}

	@Override
	default List<String> pauseWarnings(NodeSetGuard guard) {
		boolean isAlone = guard.nodeSet().nodes().values().stream().allMatch(NAME::equals);
		return isAlone
				? List.of("Instances of version 0.2 know no pause; a database does not show whether any are left")
				: List.of();
	}

}
