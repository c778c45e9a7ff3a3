package io.quorumlock.spring.autoconfigure;

import java.util.List;

import io.quorumlock.node.LeaseNode;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.time.Timers;

/**
 * The nodes that vote, whatever they store leases in. {@link LockAutoConfiguration} makes
 * a lock manager of the one bean of this type. The auto-configuration of a store defines
 * it, lazily and before {@code LockAutoConfiguration}, unless there is one.
 */
public interface LeaseNodes {

	/** At least one node, connected or trying to connect. */
	List<LeaseNode> nodes();

	/** The settings of the engine that uses these nodes. */
	QuorumSettings settings();

	/** The engine's thread, on which the nodes answer. */
	Timers timers();

	/** What may let a job run although it is paused. */
	default List<String> pauseWarnings() {
		return List.of();
	}

}
