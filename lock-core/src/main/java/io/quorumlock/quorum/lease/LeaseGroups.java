package io.quorumlock.quorum.lease;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

import io.quorumlock.node.NodeMessage;

/** The groups of all lease times in use. Confined to the engine's thread. */
public final class LeaseGroups {

	private final Function<Duration, LeaseGroup> factory;

	private final Map<Duration, LeaseGroup> groups = new HashMap<>();

	public LeaseGroups(Function<Duration, LeaseGroup> factory) {
		this.factory = factory;
	}

	/** Returns the group of a lease time, which is created if needed. */
	public LeaseGroup get(Duration leaseTime) {
		LeaseGroup group = this.groups.get(leaseTime);
		if (group == null) {
			this.groups.values().removeIf(LeaseGroup::isIdle);
			group = this.factory.apply(leaseTime);
			this.groups.put(leaseTime, group);
		}
		return group;
	}

	public Stream<LeaseGroup> all() {
		return List.copyOf(this.groups.values()).stream();
	}

	public Stream<QuorumLease> leases() {
		return all().flatMap(LeaseGroup::leases);
	}

	/** Renews the sessions on a node now, as it may no longer know them. */
	public void renew(int node) {
		all().forEach((group) -> group.sessions().renew(node));
	}

	/** Notes that another instance waits for a lock that is held here. */
	public void want(NodeMessage.Wanted message) {
		for (LeaseGroup group : this.groups.values()) {
			QuorumLease lease = group.find(message.lease());
			if (lease != null) {
				lease.wanted();
			}
		}
	}

	/**
	 * Releases all locks except those that have to stay taken for a while.
	 * @return completes once the nodes have confirmed the release or timed out
	 */
	public CompletableFuture<Void> close() {
		return CompletableFuture.allOf(all().map((group) -> {
			CompletableFuture<Void> ended = new CompletableFuture<>();
			group.close(() -> ended.complete(null));
			return ended;
		}).toArray(CompletableFuture<?>[]::new));
	}

}
