package io.quorumlock.quorum.engine;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.Checkpoint;
import io.quorumlock.FencingToken;
import io.quorumlock.LockName;
import io.quorumlock.NodeHealth;
import io.quorumlock.QuorumHealth;
import io.quorumlock.event.LockListener;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.acquire.HeldLockQuery;
import io.quorumlock.quorum.acquire.OwnerQuery;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.lease.ClosedManagerFailure;
import io.quorumlock.quorum.lease.EngineAnswers;
import io.quorumlock.quorum.lease.LeaseGroups;
import io.quorumlock.quorum.lease.QuorumCheckpoint;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.quorum.queue.LockQueues;
import io.quorumlock.quorum.readwrite.ReadWriteLockView;
import io.quorumlock.quorum.readwrite.ReadWriteLocks;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.quorum.sync.StateSync;
import io.quorumlock.status.HeldLocks;
import io.quorumlock.status.LockStatus;
import io.quorumlock.status.NodeOwnerReport;
import io.quorumlock.status.NodeStatistics;
import io.quorumlock.status.NodeSyncStatus;
import io.quorumlock.time.EngineThread;
import org.jspecify.annotations.Nullable;

/**
 * Reports the state of an engine's locks and nodes, and lets an operator take locks away
 * from their holders. Any thread may call a method of this class, unless the method says
 * otherwise.
 */
public final class LockMonitor {

	private final QuorumSettings settings;

	private final EngineThread thread;

	private final VotingNodes nodes;

	private final LeaseGroups groups;

	private final StateSync sync;

	private final LockListeners events;

	private final LockQueues queues;

	private final ReadWriteLocks readWrite;

	private final ForcedReleaseHandler forced;

	LockMonitor(VotingNodes nodes, LeaseGroups groups, StateSync sync, LockListeners events, LockQueues queues,
			ReadWriteLocks readWrite, ForcedReleaseHandler forced) {
		this.settings = queues.settings();
		this.thread = nodes.thread();
		this.nodes = nodes;
		this.groups = groups;
		this.sync = sync;
		this.events = events;
		this.queues = queues;
		this.readWrite = readWrite;
		this.forced = forced;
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
		return Stream.concat(this.queues.status().stream(), this.readWrite.status()).toList();
	}

	/**
	 * Returns the leases that are held or about to be released. Only the engine thread
	 * may call this method.
	 * @return the leases, in no particular order
	 */
	public List<CallerLease> leases() {
		return this.groups.callerLeases();
	}

	/**
	 * Checks the health of every node.
	 * @param result called once on the engine thread, with the answers that came in time
	 */
	public void probe(Consumer<QuorumHealth> result) {
		this.thread.run(() -> new HealthCheck(this.nodes, this.sync).start(result), ClosedManagerFailure::raise);
	}

	/**
	 * Returns the health of an engine that has broken down, and so uses no node.
	 * @return the health, in which all nodes are down
	 */
	public QuorumHealth healthAfterBreakdown() {
		String detail = "not used, because " + this.thread.breakdown().describe();
		return new QuorumHealth(this.nodes.quorum(),
				this.nodes.links()
					.stream()
					.map((link) -> new NodeHealth(link.name(), false, false, null, link.breakerState(), detail))
					.toList());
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

	/**
	 * Finds the holder of a lock on which a quorum of nodes agrees, without changing
	 * anything.
	 * @param result called once on the engine thread, as soon as a quorum names the same
	 * holder, or when all nodes have answered or timed out
	 */
	public void queryAgreedOwner(LockName lock, Consumer<OwnerReport> result) {
		String name = this.settings.fullName(lock);
		this.thread.run(() -> new OwnerQuery(this.nodes).start(name, result), ClosedManagerFailure::raise);
	}

	/**
	 * Asks every node for the holder of a lock, without changing anything.
	 * @return a stage with each node's answer, in the order of the nodes. It completes on
	 * the engine thread once all nodes have answered or timed out
	 */
	public CompletionStage<List<NodeOwnerReport>> queryOwner(LockName lock) {
		// Refuses a lock with several keys on the caller's thread
		this.settings.fullName(lock);
		CompletableFuture<List<NodeOwnerReport>> result = new CompletableFuture<>();
		this.thread.run(() -> ReadWriteLockView.queryOwner(lock, this.nodes, this.settings, result::complete),
				() -> result.cancel(false));
		return result;
	}

	/**
	 * Asks whether a quorum of the nodes names this instance as the holder of a lock,
	 * under the grant to which a token belongs.
	 * @return a stage that completes on the engine thread
	 */
	public CompletionStage<Boolean> isHeldInStore(LockName lock, long token) {
		String name = this.settings.fullNames(lock).get(0);
		String self = this.settings.instanceId();
		CompletableFuture<OwnerReport> report = new CompletableFuture<>();
		this.thread.run(() -> new OwnerQuery(this.nodes).start(name, report::complete), () -> report.cancel(false));
		// After a hand-off, the caller has a higher token than the store reports
		return report.thenApply((found) -> found.holder() != null && found.holder().instanceId().equals(self)
				&& found.holder().token() <= token);
	}

	/**
	 * Reads a checkpoint without holding its lock. The future completes on the engine
	 * thread.
	 */
	public CompletableFuture<Optional<Checkpoint.Saved>> queryValue(LockName lock, String key) {
		String name = this.settings.fullNames(lock).get(0);
		return new EngineAnswers(this.thread, this.settings)
			.guard(QuorumCheckpoint.query(lock, new Operation.QueryValue(name, key), this.nodes, this.sync), lock);
	}

	/**
	 * Asks the nodes for the locks that any instance of this application holds. The
	 * result includes global locks and the leases of roles.
	 * @return a stage that completes on the callback executor once all nodes have
	 * answered or timed out
	 */
	public CompletionStage<HeldLocks> heldLocks() {
		CompletableFuture<List<HeldLockQuery.@Nullable Listing>> result = new CompletableFuture<>();
		this.thread.run(() -> new HeldLockQuery(this.nodes, this.settings).start(result::complete),
				() -> result.cancel(false));
		return result.thenApplyAsync(
				(found) -> ReadWriteLockView.fold(HeldLockQuery.combine(found, this.nodes.quorum())),
				this.thread::callBack);
	}

	/**
	 * Takes a lock away from its holder on this instance, and releases it. The holder
	 * sees its lease as lost. The readers of this instance share a token, and all lose
	 * their leases.
	 * @return a stage that tells whether this instance held the lock with that token
	 */
	public CompletionStage<Boolean> forceRelease(LockName lock, FencingToken token) {
		CompletableFuture<Boolean> result = new CompletableFuture<>();
		this.thread.run(() -> result.complete(this.forced.carryOut(lock, token)), () -> result.complete(false));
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
		return queryOwner(lock).thenCompose((reports) -> this.forced.request(lock, token, reports));
	}

	/**
	 * Allows other instances to {@linkplain #requestForcedRelease request} the release of
	 * locks that this instance holds.
	 */
	public void acceptForcedReleases() {
		this.thread.run(this.forced::accept);
	}

}
