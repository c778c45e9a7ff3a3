package io.quorumlock.quorum.lease;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

import io.quorumlock.node.NodeMessage;
import io.quorumlock.quorum.rollcall.InstanceHoldings;
import io.quorumlock.quorum.session.Session;

/**
 * Keeps one {@link LeaseGroup} for each lease time in use. Only the engine thread uses
 * this class.
 */
public final class LeaseGroups implements InstanceHoldings {

	private final Function<Duration, LeaseGroup> factory;

	private final Map<Duration, LeaseGroup> groups = new HashMap<>();

	public LeaseGroups(Function<Duration, LeaseGroup> factory) {
		this.factory = factory;
	}

	/** Returns the group of a lease time, and creates it if needed. */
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

	/** Returns the {@link #leases()} as their callers hold them. */
	public List<CallerLease> callerLeases() {
		return leases().flatMap((lease) -> lease.callers().stream()).toList();
	}

	@Override
	public void renew(int node) {
		all().forEach((group) -> group.sessions().renew(node));
	}

	/**
	 * Repeats the renewals and repairs that have failed on a node, because it is back.
	 */
	public void connected(int node) {
		all().filter((group) -> group.risk().hasFailed(node)).forEach((group) -> group.sessions().renew(node));
		all().filter(LeaseGroup::keepsLocks).forEach((group) -> group.resumeRepair(node));
	}

	@Override
	public boolean areSessionsOf(int node, long epoch) {
		return all().allMatch((group) -> group.sessions().isOf(node, epoch));
	}

	@Override
	public boolean countsFormerVote(int node) {
		return all().anyMatch((group) -> group.sessions().countsFormerVote(node));
	}

	/**
	 * Returns a test for whether a vote that a node has given until now may still count,
	 * after the node has lost the sessions of this instance.
	 */
	public BooleanSupplier watchVotesSoFar(int node) {
		List<Session> open = all().map((group) -> group.sessions().current(node)).filter(Objects::nonNull).toList();
		return () -> countsFormerVote(node) || !open.stream().allMatch(Session::isEnded);
	}

	/** Returns whether a lease would lose its quorum without the vote of a node. */
	public boolean needsVoteOf(int node) {
		return all().anyMatch((group) -> group.voterSets()
			.stream()
			.anyMatch((voters) -> !voters.isEmpty() && voters.votesWithout(1 << node) < group.nodes().quorum()));
	}

	/** Sets the timers for the deadlines again, because an error may have lost them. */
	public void watchDeadlines() {
		all().forEach((group) -> group.voterSets().forEach(VoterSet::arm));
	}

	/** Returns whether a lock is held, or must stay taken. */
	public boolean keepsLocks() {
		return all().anyMatch(LeaseGroup::keepsLocks);
	}

	/**
	 * Tells the holder of the lease that the message names that another instance waits.
	 */
	public void notifyHolder(NodeMessage.Wanted message) {
		for (LeaseGroup group : this.groups.values()) {
			QuorumLease lease = group.find(message.lease());
			if (lease != null) {
				lease.notifyHolder();
			}
		}
	}

	/**
	 * Repeats the release of a lease that has ended, but still owns a name on a node. The
	 * name would otherwise stay taken for as long as this instance uses any lock.
	 */
	public void releaseIfEnded(NodeMessage.Blocking message, int node) {
		if (all().anyMatch((group) -> group.contains(message.lease()))) {
			return;
		}

		// Only the session that has the grant can release it
		for (LeaseGroup group : this.groups.values()) {
			Session session = group.sessions().current(node);
			if (session != null) {
				group.sessions().release(node, session, message.lease(), message.name(), (answer) -> {
				});
			}
		}
	}

	/**
	 * Releases all locks, except for those that are still held or must stay taken.
	 * @return a future that completes when the nodes have answered or timed out
	 */
	public CompletableFuture<Void> close() {
		return CompletableFuture.allOf(all().map((group) -> {
			CompletableFuture<Void> ended = new CompletableFuture<>();
			group.close(() -> ended.complete(null));
			return ended;
		}).toArray(CompletableFuture<?>[]::new));
	}

}
