package io.quorumlock.spring.autoconfigure.records;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.node.set.NodeSetGuardSettings;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.records.RecordNodeSettings;
import io.quorumlock.records.node.RecordLeaseNode;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.spring.autoconfigure.properties.LockSettings;
import io.quorumlock.spring.autoconfigure.store.StoreConnector;
import io.quorumlock.spring.autoconfigure.store.StoreContext;
import io.quorumlock.time.Waits;

/** Connects to stores that implement {@link RecordStore}. Each of them is one node. */
public final class RecordStoreConnector implements StoreConnector {

	/** How long a request may take, unless the properties allow more. */
	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private final Map<String, RecordStore> stores;

	private final RecordNodeSettings settings;

	private final String remarks;

	/**
	 * Creates the nodes without connecting.
	 * @param stores the unopened stores by the names of their nodes
	 * @param remarks see {@link StoreConnector.Connection#remarks()}
	 */
	public RecordStoreConnector(Map<String, RecordStore> stores, LockSettings settings, String remarks) {
		this.stores = stores;
		this.settings = new RecordNodeSettings(settings.maxClockSkew(), settings.fenceRetention());
		this.remarks = remarks;
	}

	/** Returns how long a request to a store may take. */
	public static Duration timeout(LockSettings settings) {
		return settings.silence(TIMEOUT);
	}

	@Override
	public Connection connect(StoreContext context) {
		List<RecordLeaseNode> nodes = new ArrayList<>();
		this.stores.forEach((name, store) -> nodes
			.add(new RecordLeaseNode(name, store, this.settings, context.guard(), context.ticker(), context.timers())));
		Waits.join(CompletableFuture.allOf(
				nodes.stream().map((node) -> node.start().toCompletableFuture()).toArray(CompletableFuture<?>[]::new)));
		return new Connection(List.copyOf(nodes), this.remarks, () -> nodes.forEach(RecordLeaseNode::close));
	}

	@Override
	public int votes() {
		return this.stores.size();
	}

	@Override
	public NodeSetGuardSettings guardSettings(RegisteredLockManager member, boolean refuses) {
		return RecordLeaseNode.guardSettings(member, refuses);
	}

}
