package io.quorumlock.spring.autoconfigure.store;

import java.util.List;

import io.quorumlock.node.LeaseNode;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.time.Timers;

/**
 * The nodes on which the lock manager is built. The auto-configuration defines this bean
 * from the {@link StoreConnector} beans, unless the application defines one.
 */
public interface LeaseNodes {

	/** Returns at least one node. Each node is connected or is trying to connect. */
	List<LeaseNode> nodes();

	/** Returns the settings of the engine that uses these nodes. */
	QuorumSettings settings();

	/** Returns the engine's thread, on which the nodes deliver their answers. */
	Timers timers();

	/** Returns warnings about anything that may let a job run although it is paused. */
	default List<String> pauseWarnings() {
		return List.of();
	}

}
