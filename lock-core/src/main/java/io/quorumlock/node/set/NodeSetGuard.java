package io.quorumlock.node.set;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;

import io.quorumlock.QuorumHealth;
import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.node.UnfitServerException;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Keeps this instance from using nodes with which it and another instance could both
 * acquire the same lock. A lock is exclusive only if any two quorums share a node. That
 * can fail when instances are configured differently, for example during a rolling change
 * of {@code lock.nodes}.
 * <p>
 * Each instance registers its {@link PeerNodeSet} on every node that it uses, and reads
 * the sets of the other instances there. A node is in one of four states:
 * <ul>
 * <li><em>Not in use.</em> {@link #use} checks for conflicts, registers the enlarged set,
 * and checks again. Of two instances that add conflicting nodes at the same moment, at
 * least one sees the other in the second check if they share a node. A refused node is
 * tried again later, like a node that is down.</li>
 * <li><em>In use.</em> The guard repeats the registration on a timer, and warns if a
 * conflict appears.</li>
 * <li><em>Blocked.</em> The node stays in use, also after a reconnect, and the guard
 * tries to register every second. Once its entry may have expired, this instance counts
 * as the newcomer.</li>
 * <li><em>Lost.</em> The connection has ended, but the node stays in the registered set
 * for the lifetime of an entry, because leases may still rely on its grants.</li>
 * </ul>
 * <p>
 * A node is used only after the set that includes it has been registered there. In a
 * conflict, the newcomer gives way, so that a misconfigured instance does not take the
 * locks away from running instances. Nodes are compared by an identity that is stored on
 * the server, because instances may reach the same server under different addresses. The
 * {@link ConflictMemory} keeps a conflict while the nodes that could show it are
 * unreadable.
 * <p>
 * All nodes of a quorum share one guard. It is used on the engine's thread only, unless a
 * method says otherwise.
 */
public final class NodeSetGuard {

	private static final int MIN_TICKS = 3;

	private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

	private final NodeSetGuardSettings settings;

	private final Timers timers;

	/**
	 * How many times this instance repeats its registration within the lifetime of an
	 * entry.
	 */
	private final long ticksPerLifetime;

	private final OwnNodeSet nodes;

	private final ListedNodes listed = new ListedNodes();

	private final AgreementCheck agreement;

	private final PeerReports reports;

	private final ConflictReporter reporter;

	private Runnable onRegistered = () -> {
	};

	private Timers.@Nullable Timer timer;

	/** How often the timer has fired. The guard measures all ages in these ticks. */
	private long ticks;

	/** The last instance because of which a node was refused. */
	private @Nullable String waitedFor;

	private volatile boolean hasStarted;

	private volatile PeerNodeSet registered;

	private volatile @Nullable PeerNodeSet obstacle;

	private volatile List<String> older = List.of();

	/** Creates the guard of an instance that uses no node yet. */
	public NodeSetGuard(NodeSetGuardSettings settings, Timers timers) {
		this.settings = settings;
		this.timers = timers;
		this.nodes = new OwnNodeSet(settings);
		this.reports = new PeerReports(settings, this.listed);
		this.reporter = new ConflictReporter(this.reports, this.listed, timers);
		this.agreement = new AgreementCheck(member().id(), this.listed, this.reports, timers, this::newQuery);
		this.ticksPerLifetime = Math.max(MIN_TICKS, settings.member().lifetime().dividedBy(settings.pause()));
		this.registered = this.nodes.entry();
	}

	/**
	 * Notes a configured node, before the first attempt to connect. Any thread may call
	 * this.
	 * @param node the name under which the node is going to be {@linkplain #use used}
	 */
	public void list(String node, String nameInHealth) {
		this.listed.add(node, nameInHealth);
	}

	/**
	 * Notes that each node was tried once, and that the application may now take locks.
	 * Any thread may call this.
	 */
	public void started() {
		this.hasStarted = true;
	}

	/** Returns the registration of this instance. Any thread may call this. */
	public RegisteredLockManager member() {
		return this.settings.member();
	}

	/**
	 * Returns the node set that this instance registered last. Any thread may call this.
	 */
	public PeerNodeSet nodeSet() {
		return this.registered;
	}

	/** Returns the identity of a node, or an empty string if the node is not in use. */
	public String identityOf(String node) {
		return this.nodes.identityOf(node);
	}

	/**
	 * Returns the instance because of which the most recently tried node was refused, or
	 * {@code null} if it was not refused. Any thread may call this.
	 */
	public @Nullable PeerNodeSet obstacle() {
		return this.obstacle;
	}

	/**
	 * Returns why a lock may be held twice with the nodes in use, or {@code null} if
	 * there is no conflict. Any thread may call this.
	 */
	public @Nullable String conflict() {
		return this.reporter.conflict();
	}

	/**
	 * Returns the instances of version 0.2 in the latest report of a node. Any thread may
	 * call this.
	 */
	public List<String> olderInstances() {
		return this.older;
	}

	/**
	 * Asks the nodes which instances are registered. Any thread may call this.
	 * @return a future that fails if fewer nodes than a quorum can answer
	 */
	public CompletableFuture<List<RegisteredInstance>> readInstances() {
		InstanceQuery query = newQuery();
		if (!this.timers.runOrQueue(() -> query.start(this.nodes.registries(), this.settings.quorum()))) {
			query.result().completeExceptionally(new IllegalStateException("The engine has stopped"));
		}
		return query.result();
	}

	/**
	 * Asks the nodes whether all instances use the nodes and the quorum of this instance.
	 * Any thread may call this.
	 * @param health the result of a health check that has just ended
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	public CompletableFuture<NodeSetAgreement> readAgreement(QuorumHealth health) {
		CompletableFuture<NodeSetAgreement> result = new CompletableFuture<>();
		if (!this.timers.runOrQueue(() -> this.agreement.run(this.nodes, health).thenAccept(result::complete))) {
			result.complete(NodeSetAgreement.UNKNOWN);
		}
		return result;
	}

	/**
	 * Returns whether this instance uses all its nodes, and found no instance with other
	 * nodes or another quorum when it last registered. Any thread may call this.
	 */
	public boolean lastAgreed() {
		return this.agreement.lastAgreed();
	}

	private InstanceQuery newQuery() {
		Duration lifetime = member().lifetime();
		return new InstanceQuery(lifetime, lifetime.dividedBy(this.ticksPerLifetime));
	}

	/**
	 * Starts to use a node, unless that would conflict with another instance.
	 * @return a stage that completes when the node may be used, or fails with an
	 * {@link UnfitServerException} if it must not be used
	 */
	public CompletionStage<Void> use(String node, NodeSetRegistry registry) {
		this.listed.add(node, node);
		UsedNode former = this.nodes.get(node);
		return registry.peers((former != null) ? former.identity : "").thenCompose((peers) -> {
			check(node, registry, peers);
			return registry.register(peers.identity(), this.nodes.with(node, peers.identity()));
		}).thenAccept((peers) -> {
			boolean added;
			try {
				added = check(node, registry, peers);
			}
			catch (UnfitServerException ex) {
				registry.withdraw();
				throw ex;
			}
			this.nodes.put(node, new UsedNode(peers.identity(), registry, this.ticks));
			if (this.hasStarted) {
				this.agreement.returned(node);
			}
			register((added || (former != null && hasLapsed(former))) ? node : null);
		}).exceptionallyCompose((failure) -> resume(node, registry, failure));
	}

	/** Continues to use a node whose registry is blocked, but does not start to. */
	private CompletionStage<Void> resume(String node, NodeSetRegistry registry, Throwable failure) {
		String reason = blockedBy(failure);
		if (reason == null) {
			return CompletableFuture.failedStage(failure);
		}
		UsedNode used = this.nodes.get(node);
		if (used == null) {
			throw new UnfitServerException(Kind.REFUSED, reason);
		}
		used.registry = registry;
		blocked(node, used, reason);
		return CompletableFuture.allOf();
	}

	private static @Nullable String blockedBy(Throwable failure) {
		Throwable cause = (failure instanceof CompletionException) ? failure.getCause() : failure;
		return (cause instanceof BlockedRegistryException) ? cause.getMessage() : null;
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void blocked(String node, UsedNode used, String reason) {
		used.blocked(this.ticks, node, reason);
		if (hasLapsed(used) && used.registry != null) {
			// Reading may still work, and so may the registration of other instances
			used.registry.peers(used.identity).thenAccept((peers) -> registered(node, used, peers, node));
		}
		if (!used.isRetrying) {
			used.isRetrying = true;
			this.timers.schedule(RETRY_PAUSE.toNanos(), () -> {
				used.isRetrying = false;
				register(node, used, this.nodes.entry(), null);
			});
		}
	}

	private boolean hasLapsed(UsedNode used) {
		return used.hasLapsed(this.ticks, this.ticksPerLifetime);
	}

	/**
	 * Throws an exception if using the node would cause a conflict. Otherwise, returns
	 * whether the node is new to this instance's set.
	 */
	private boolean check(String node, NodeSetRegistry registry, RegisteredPeers peers) {
		record(node, peers);
		UsedNode former = this.nodes.get(node);
		if (former != null && former.identity.equals(peers.identity())) {
			return false;
		}
		// The identity has changed, so this is another server, or the server has lost its
		// data and with it all grants
		this.nodes.remove(node);
		this.nodes.requireUnique(peers.identity(), registry);
		PeerNodeSet other = conflictOf(this.nodes.with(node, peers.identity()));

		if (other != null) {
			other = giveWay(node, peers.identity(), other);
		}
		this.obstacle = other;
		if (other == null) {
			return true;
		}
		this.waitedFor = other.instance();
		// Refreshes the reports of the other nodes, which may be out of date
		register(null);
		throw new UnfitServerException(Kind.NODE_SET,
				this.reporter.refusal(this.nodes.with(node, peers.identity()), other));
	}

	/**
	 * Tries to resolve a conflict by dropping nodes that the other instance does not use,
	 * in favor of a node that it does use. Only an instance that is new or has no quorum
	 * gives way. Without this, two groups of instances could run side by side
	 * indefinitely. Returns the remaining conflict, or {@code null}.
	 */
	private @Nullable PeerNodeSet giveWay(String node, String identity, PeerNodeSet other) {

		if (this.ticks > this.ticksPerLifetime && this.nodes.reachesQuorum()) {
			this.reporter.review(this.nodes.entry());
			return other;
		}
		if (this.hasStarted) {
			this.reporter.givesWay(this.nodes.entry(), member().lifetime());
		}
		String reason = this.reporter.refusal(this.nodes.with(node, identity), other);
		for (String each : this.nodes.latestFirst()) {
			boolean shared = other.nodes().containsKey(identity) && conflictOf(this.nodes.with(node, identity)) != null
					&& !other.nodes().containsKey(this.nodes.identityOf(each));
			if (shared || conflictOf(this.nodes.entry()) != null) {
				drop(each, reason);
			}
		}
		return conflictOf(this.nodes.with(node, identity));
	}

	private void drop(String node, String reason) {
		UsedNode used = this.nodes.remove(node);
		if (used != null && used.registry != null) {
			used.registry.withdraw();
			used.registry.end(reason);
		}
		this.agreement.review(this.nodes);
		this.registered = this.nodes.entry();
	}

	/**
	 * Returns an instance because of which the given set must be refused, or {@code null}
	 * if there is none.
	 */
	private @Nullable PeerNodeSet conflictOf(PeerNodeSet self) {
		return this.reports.conflicts(self).filter(this.settings.refusesFor()).findFirst().orElse(null);
	}

	/**
	 * Registers this instance's set on all nodes, and reads the sets of the other
	 * instances again.
	 * @param newest the node that was just added, or {@code null} if none was. It is
	 * dropped again if another instance has added a conflicting node at the same moment
	 */
	private void register(@Nullable String newest) {
		PeerNodeSet self = this.nodes.entry();
		this.registered = self;
		this.nodes.forEach((node, used) -> register(node, used, self, newest));
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private void register(String node, UsedNode used, PeerNodeSet self, @Nullable String newest) {
		if (used.registry == null || this.nodes.get(node) != used) {
			return;
		}
		used.registry.register(used.identity, self).whenComplete((peers, failure) -> {
			String reason = (failure != null) ? blockedBy(failure) : null;
			if (failure == null) {
				String newcomer = hasLapsed(used) ? node : newest;
				used.registered(this.ticks);
				registered(node, used, peers, newcomer);
			}
			else if (reason != null) {
				blocked(node, used, reason);
			}
		});
	}

	private void registered(String node, UsedNode used, RegisteredPeers peers, @Nullable String newest) {
		if (this.nodes.get(node) != used || used.registry == null) {
			return;
		}
		record(node, peers);
		this.nodes.lookUpUnshared(peers.others());
		if (!used.identity.equals(peers.identity())) {
			this.nodes.put(node, new UsedNode(peers.identity(), used.registry, this.ticks));
		}
		PeerNodeSet self = this.nodes.entry();
		PeerNodeSet other = conflictOf(self);
		if (other != null && newest != null) {
			this.obstacle = other;
			drop(newest, this.reporter.refusal(self, other));
		}
		else {
			this.reporter.review(this.nodes.entry());
		}
		this.agreement.review(this.nodes);
		this.onRegistered.run();
	}

	/** See {@link SyncableNode#watchNodeSets}. */
	public void watch(BiConsumer<PeerNodeSet, List<PeerNodeSet>> listener) {
		this.onRegistered = () -> listener.accept(this.nodes.entry(), this.reports.reported());
		this.onRegistered.run();
	}

	/**
	 * Compares this instance with the instances in other stores again. If it conflicts
	 * with an instance that it had already waited for, it drops all its nodes, because
	 * that instance was there first.
	 */
	public void compare() {
		PeerNodeSet self = this.nodes.entry();
		this.reports.conflicts(self)
			.filter((other) -> other.elsewhere() && other.instance().equals(this.waitedFor))
			.findFirst()
			.ifPresent((other) -> this.nodes.forEach((node, used) -> drop(node, this.reporter.refusal(self, other))));
		this.reporter.review(this.nodes.entry());
	}

	private void record(String node, RegisteredPeers peers) {
		this.reports.record(node, peers, this.ticks);
		this.older = peers.older();
		if (this.timer == null) {
			schedule();
		}
	}

	private void schedule() {
		this.timer = this.timers.schedule(member().lifetime().toNanos() / this.ticksPerLifetime, this::tick);
	}

	private void tick() {
		this.ticks++;
		this.timer = null;
		// Waits one extra tick, because the first tick may follow immediately
		long oldest = this.ticks - this.ticksPerLifetime;
		this.reports.expireBefore(oldest);
		this.nodes.removeLostBefore(oldest);
		if (!this.reports.isEmpty() || !this.nodes.isEmpty()) {
			schedule();
			register(null);
		}
	}

	/**
	 * Records that the connection to a node is lost. The node stays in the set for a
	 * while.
	 */
	public void lost(String node, NodeSetRegistry registry) {
		UsedNode used = this.nodes.get(node);
		if (used != null && used.registry == registry) {
			used.registry = null;
			used.lostAt = this.ticks;
			this.reports.lost(node);
			this.agreement.review(this.nodes);
		}
	}

	/** Stops using a node, because this instance is shutting down. */
	public void release(String node) {
		this.reports.remove(node);
		UsedNode used = this.nodes.remove(node);
		if (used != null && used.registry != null) {
			used.registry.withdraw();
		}
		if (this.timer != null && this.nodes.isEmpty() && this.reports.isEmpty()) {
			this.timer.cancel();
			this.timer = null;
		}
	}

}
