package io.quorumlock.records;

import java.time.Duration;

import io.quorumlock.assembly.LockAssembly;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.settings.RetrySettings;
import io.quorumlock.time.Ticker;

/** Connects a lock manager to a {@link RecordStore}, without Spring. */
public final class RecordLocks {

	/** The node timeout. It is long, because the store has to wait for its disks. */
	private static final Duration NODE_TIMEOUT = Duration.ofSeconds(1);

	private RecordLocks() {
	}

	/**
	 * Returns the default settings of an engine on such a store.
	 * @param namespace the same for all instances of an application
	 * @param instanceId the public id of this instance
	 */
	public static QuorumSettings settings(String namespace, String instanceId) {
		return new QuorumSettings(namespace, instanceId, 1, Duration.ofSeconds(30), Duration.ofSeconds(5), null,
				NODE_TIMEOUT, new ClockDrift(0.01, Duration.ofMillis(2)), RetrySettings.DEFAULTS)
			.withStoreTimeout(QuorumSettings.DEFAULT_STORE_TIMEOUT);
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
