package io.quorumlock.records.node;

import io.quorumlock.assembly.LockAssembly;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.time.Ticker;

/** Connects a lock manager to a {@link RecordStore}, without Spring. */
public final class RecordLockManagerFactory {

	private RecordLockManagerFactory() {
	}

	/**
	 * Connects to a store. A store that does not answer is tried again in the background.
	 * @param name the name of the node, such as {@code mongodb}
	 * @return a lock manager, which closes the store when it is closed
	 */
	public static QuorumLockManager connect(String name, RecordStore store, QuorumSettings settings,
			RecordNodeSettings nodeSettings) {
		return new LockAssembly(settings).onWorkerNode(
				(guard, thread) -> new RecordLeaseNode(name, store, nodeSettings, guard, Ticker.system(), thread));
	}

}
