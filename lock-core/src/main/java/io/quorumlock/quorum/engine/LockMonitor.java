package io.quorumlock.quorum.engine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.Checkpoint;
import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.LossCause;
import io.quorumlock.event.LockListener;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.acquire.HeldLockQuery;
import io.quorumlock.quorum.acquire.OwnerQuery;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.quorum.command.CommandRouter;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.LeaseGroups;
import io.quorumlock.quorum.lease.QuorumCheckpoint;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.quorum.queue.LockQueues;
import io.quorumlock.quorum.readwrite.ReadWriteLockView;
import io.quorumlock.quorum.sync.StateSync;
import io.quorumlock.status.HeldLocks;
import io.quorumlock.status.LockStatus;
import io.quorumlock.status.NodeOwnerReport;
import io.quorumlock.status.NodeStatistics;
import io.quorumlock.status.NodeSyncStatus;
import org.jspecify.annotations.Nullable;

/**
 * Reports the state of an engine's locks and nodes, and lets an operator take locks away
 * from their holders. This class is thread-safe.
 */
public final class LockMonitor {

	private final LockEngine engine;

	private final LockListeners events;

	private final LockQueues queues;

	private final VotingNodes nodes;

	private final CommandRouter commands;

	private final ForcedReleaseHandler forced;

	private final StateSync sync;

	LockMonitor(LockEngine engine, LockListeners events, LockQueues queues, VotingNodes nodes, LeaseGroups groups,
			StateSync sync) {
		this.engine = engine;
		this.events = events;
		this.queues = queues;
		this.nodes = nodes;
		this.sync = sync;
		this.commands = new CommandRouter(nodes, groups, engine.entropy());
		this.forced = new ForcedReleaseHandler(engine, this, events, groups);
	}

	/** Returns the way of commands to and from other instances. */
	public CommandRouter commands() {
		return this.commands;
	}

	/**
	 * Registers a listener for events of locks and nodes.
	 * @param listener called on the thread on which the event occurs, so it must not
	 * block
	 */
	public void listen(LockListener listener) {
		this.events.add(listener);
	}

	/**
	 * Returns the locks that this instance holds or waits for, without those of roles.
	 * @return the status of each lock, in no particular order
	 */
	public List<LockStatus> locks() {
		return Stream.concat(this.queues.status().stream(), this.engine.readWrite().status()).toList();
	}

	/**
	 * Returns the statistics of the calls to the nodes.
	 * @return one entry for each node, in the order of the nodes
	 */
	public List<NodeStatistics> nodes() {
		return IntStream.range(0, this.nodes.size())
			.mapToObj((node) -> this.nodes.link(node).statistics(this.nodes.abstains(node)))
			.toList();
	}

	/**
	 * Returns whether each node had the saved state when it last answered.
	 * @return the status by the name of the node, which is empty unless the store is a
	 * quorum of Redis nodes
	 */
	public Map<String, NodeSyncStatus> syncStatus() {
		return this.sync.status();
	}

	/**
	 * Describes a node for which two servers are in use or behind its address, or returns
	 * {@code null} if there is none.
	 */
	public @Nullable String serverConflict() {
		return this.nodes.servers().conflict();
	}

	/** Returns why a lease was lost, or {@code null} if it was not lost. */
	public @Nullable LossCause lossCause(Lease lease) {
		return ((CallerLease) lease).lossCause();
	}

	/**
	 * Asks every node for the holder of a lock, without changing anything.
	 * @return a stage with each node's answer, in the order of the nodes. It completes on
	 * the engine thread once all nodes have answered or timed out
	 */
	public CompletionStage<List<NodeOwnerReport>> queryOwner(LockName lock) {
		// Refuses a lock with several keys on the caller's thread
		this.engine.settings().fullName(lock);
		CompletableFuture<List<NodeOwnerReport>> result = new CompletableFuture<>();
		this.engine.thread()
			.run(() -> ReadWriteLockView.queryOwner(lock, this.nodes, this.engine.settings(), result::complete),
					() -> result.cancel(false));
		return result;
	}

	/**
	 * Asks whether a quorum of the nodes names this instance as the holder of a lock,
	 * under the grant to which a token belongs.
	 * @return a stage that completes on the engine thread
	 */
	public CompletionStage<Boolean> isHeldInStore(LockName lock, long token) {
		String name = this.engine.settings().fullNames(lock).get(0);
		String self = this.engine.settings().instanceId();
		CompletableFuture<OwnerReport> report = new CompletableFuture<>();
		this.engine.thread()
			.run(() -> new OwnerQuery(this.nodes).start(name, report::complete), () -> report.cancel(false));
		// After a hand-off, the caller has a higher token than the store reports
		return report.thenApply((found) -> found.holder() != null && found.holder().instanceId().equals(self)
				&& found.holder().token() <= token);
	}

	/**
	 * Reads a checkpoint without holding its lock. The future completes on the engine
	 * thread.
	 */
	public CompletableFuture<Optional<Checkpoint.Saved>> queryValue(LockName lock, String key) {
		String name = this.engine.settings().fullNames(lock).get(0);
		return QuorumCheckpoint.query(lock, new Operation.QueryValue(name, key), this.nodes);
	}

	/**
	 * Asks the nodes for the locks that any instance of this application holds. The
	 * result includes global locks and the leases of roles.
	 * @return a stage that completes on the callback executor once all nodes have
	 * answered or timed out
	 */
	public CompletionStage<HeldLocks> heldLocks() {
		CompletableFuture<List<HeldLockQuery.@Nullable Listing>> result = new CompletableFuture<>();
		this.engine.thread()
			.run(() -> new HeldLockQuery(this.nodes, this.engine.settings()).start(result::complete),
					() -> result.cancel(false));
		return result.thenApplyAsync(
				(found) -> ReadWriteLockView.fold(HeldLockQuery.combine(found, this.nodes.quorum())),
				this.engine::callBack);
	}

	/**
	 * Takes a lock away from its holder on this instance, and releases it. The holder
	 * sees its lease as lost. The readers of this instance share a token, and all lose
	 * their leases.
	 * @return a stage that tells whether this instance held the lock with that token
	 */
	public CompletionStage<Boolean> forceRelease(LockName lock, FencingToken token) {
		CompletableFuture<Boolean> result = new CompletableFuture<>();
		this.engine.thread()
			.run(() -> result.complete(this.forced.carryOut(lock, token)), () -> result.complete(false));
		return result;
	}

	/**
	 * Asks the instance that holds a lock to take it away from its holder. The request
	 * travels through the store. If it travels as a message, nothing confirms that the
	 * instance {@linkplain #acceptForcedReleases() accepts} it.
	 * @return a stage with the outcome, which is empty if the nodes name no other
	 * instance with that token. It completes on the engine thread
	 */
	public CompletionStage<Optional<ForcedReleaseReport>> requestForcedRelease(LockName lock, FencingToken token) {
		return this.forced.request(lock, token);
	}

	/**
	 * Allows other instances to {@linkplain #requestForcedRelease request} the release of
	 * locks that this instance holds.
	 */
	public void acceptForcedReleases() {
		this.engine.thread().run(this.forced::accept);
	}

}
