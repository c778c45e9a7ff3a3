package io.quorumlock.spring.autoconfigure.node;

import io.quorumlock.jdbc.store.Instances;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.set.NodeSetGuard;
import io.quorumlock.time.Timers;

/** The database of the application, which votes alone or beside other nodes. */
public interface DatabaseNode {

	/** Stands for the database in {@code lock.nodes}. */
	String NAME = Instances.NODE;

	/** Connects to the database. Returns once it has been tried. */
	Connection connect(NodeSetGuard guard, Timers timers);

	/** A connected database. */
	record Connection(LeaseNode node, Runnable close) {
	}

}
