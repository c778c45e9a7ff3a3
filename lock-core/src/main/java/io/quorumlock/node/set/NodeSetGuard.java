package io.quorumlock.node.set;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.quorumlock.node.NodeProblem.Kind;
import io.quorumlock.node.UnfitServerException;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps this instance from using nodes with which it and another instance could both win
 * a lock. On each node it registers the set of nodes that it uses, and reads the sets of
 * the other instances. It compares them before it uses one more node; a node that
 * conflicts is tried again later, like one that is down. A lost node still counts for a
 * while, as leases may rest on its vote. One guard is shared by the nodes of a quorum. It
 * is used on the engine's thread only, unless a method says otherwise.
 */
public final class NodeSetGuard {

	private static final Logger logger = LoggerFactory.getLogger(NodeSetGuard.class);

	private static final int MIN_TICKS = 3;

	private static final int MAX_WARNINGS = 100;

	private final NodeSetGuardSettings settings;

	private final Timers timers;

	/** How often this instance registers again before its entry would expire. */
	private final long ticksPerLifetime;

	/** The nodes in use by name, in the order in which they came. */
	private final Map<String, UsedNode> nodes = new LinkedHashMap<>();

	/** The node sets of other instances, by the node that reported them. */
	private final Map<String, Report> reports = new HashMap<>();

	private final Set<String> warned = new HashSet<>();

	private Timers.@Nullable Timer timer;

	private long ticks;

	private @Nullable String waitedFor;

	private volatile PeerNodeSet registered;

	private volatile @Nullable PeerNodeSet obstacle;

	private volatile @Nullable String conflict;

	private volatile List<String> older = List.of();

	/** A guard of an instance that uses no node yet. */
	public NodeSetGuard(NodeSetGuardSettings settings, Timers timers) {
		this.settings = settings;
		this.timers = timers;
		this.ticksPerLifetime = Math.max(MIN_TICKS, settings.member().lifetime().dividedBy(settings.pause()));
		this.registered = self();
	}

	/** This instance. From any thread. */
	public Member member() {
		return this.settings.member();
	}

	/** The node set that this instance has registered last. From any thread. */
	public PeerNodeSet nodeSet() {
		return this.registered;
	}

	/**
	 * The instance for which the node that was tried last was refused. From any thread.
	 */
	public @Nullable PeerNodeSet obstacle() {
		return this.obstacle;
	}

	/** Why a lock may be held twice with the nodes in use. From any thread. */
	public @Nullable String conflict() {
		return this.conflict;
	}

	/** The instances of version 0.2 that a node has named last. From any thread. */
	public List<String> olderInstances() {
		return this.older;
	}

	/**
	 * Takes a node into use.
	 * @return completes once the node may be used, or fails with an
	 * {@link UnfitServerException} if it must not
	 */
	public CompletionStage<Void> use(String node, NodeSetRegistry registry) {
		UsedNode former = this.nodes.get(node);
		return registry.peers((former != null) ? former.identity : "").thenCompose((peers) -> {
			check(node, peers);
			return registry.register(peers.identity(), with(node, peers.identity()));
		}).thenAccept((peers) -> {
			boolean added;
			try {
				added = check(node, peers);
			}
			catch (UnfitServerException ex) {
				registry.withdraw();
				throw ex;
			}
			this.nodes.put(node, new UsedNode(peers.identity(), registry));
			register(added ? node : null);
		});
	}

	/** Compares with other instances, and answers whether the node is a new one. */
	private boolean check(String node, RegisteredPeers peers) {
		record(node, peers);
		UsedNode former = this.nodes.get(node);
		if (former != null && former.identity.equals(peers.identity())) {
			return false;
		}
		// Another server, or one that has lost its data, and with it all grants
		this.nodes.remove(node);
		this.nodes.forEach((name, used) -> {
			if (used.identity.equals(peers.identity())) {
				throw new UnfitServerException(Kind.NODE_SET, "it has the identity of " + name
						+ ", so its data may be a copy; delete the key lock:{0}:node on it");
			}
		});
		PeerNodeSet other = conflictOf(with(node, peers.identity()));

		if (other != null) {
			other = giveWay(node, peers.identity(), other);
		}
		this.obstacle = other;
		if (other == null) {
			return true;
		}
		this.waitedFor = other.instance();
		// The reports of other nodes may be old
		register(null);
		throw new UnfitServerException(Kind.NODE_SET, reason(with(node, peers.identity()), other));
	}

	/**
	 * An instance that is new, or has no quorum yet, drops nodes that others do not use
	 * for one that they do, or two sets of instances could go on side by side.
	 */
	private @Nullable PeerNodeSet giveWay(String node, String identity, PeerNodeSet other) {

		if (this.ticks > this.ticksPerLifetime && this.nodes.size() >= this.settings.quorum()) {
			warnOfConflict();
			return other;
		}
		String reason = reason(with(node, identity), other);
		List<String> names = new ArrayList<>(this.nodes.keySet());
		Collections.reverse(names);
		for (String each : names) {
			boolean shared = other.nodes().containsKey(identity) && conflictOf(with(node, identity)) != null
					&& !other.nodes().containsKey(identityOf(each));
			if (shared || conflictOf(self()) != null) {
				drop(each, reason);
			}
		}
		return conflictOf(with(node, identity));
	}

	private String identityOf(String node) {
		UsedNode used = this.nodes.get(node);
		return (used != null) ? used.identity : "";
	}

	private static String reason(PeerNodeSet self, PeerNodeSet other) {
		return "not used until instance " + other.instance() + " is gone: " + self.conflictWith(other);
	}

	private void drop(String node, String reason) {
		UsedNode used = this.nodes.remove(node);
		if (used != null && used.registry != null) {
			used.registry.withdraw();
			used.registry.end(reason);
		}
		this.registered = self();
	}

	/** An instance for which a node set must be refused. */
	private @Nullable PeerNodeSet conflictOf(PeerNodeSet self) {
		return conflicts(self).filter(this.settings.refusesFor()).findFirst().orElse(null);
	}

	private Stream<PeerNodeSet> conflicts(PeerNodeSet self) {
		List<PeerNodeSet> reported = this.reports.values().stream().flatMap((each) -> each.others().stream()).toList();
		Set<String> here = reported.stream()
			.filter((each) -> !each.elsewhere())
			.map(PeerNodeSet::instance)
			.collect(Collectors.toSet());
		return Stream.concat(reported.stream(), this.settings.elsewhere().get().stream())
			.filter((other) -> !(other.elsewhere() && here.contains(other.instance())) && !self.excludes(other));
	}

	private PeerNodeSet self() {
		Map<String, String> nodes = new HashMap<>();
		this.nodes.forEach((name, used) -> nodes.put(used.identity, name));
		return PeerNodeSet.of(member().instance(), this.settings.format(), this.settings.quorum(), nodes);
	}

	private PeerNodeSet with(String node, String identity) {
		PeerNodeSet self = self();
		Map<String, String> nodes = new HashMap<>(self.nodes());
		nodes.put(identity, node);
		return PeerNodeSet.of(self.instance(), self.format(), self.quorum(), nodes);
	}

	/**
	 * Registers the node set on all nodes, and reads those of other instances again.
	 * @param newest the node that was added last, which is dropped again if another
	 * instance added a conflicting one at the same moment; {@code null} if none was
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void register(@Nullable String newest) {
		PeerNodeSet self = self();
		this.registered = self;
		Map.copyOf(this.nodes).forEach((node, used) -> {
			if (used.registry != null && this.nodes.get(node) == used) {
				used.registry.register(used.identity, self)
					.thenAccept((peers) -> registered(node, used, peers, newest));
			}
		});
	}

	private void registered(String node, UsedNode used, RegisteredPeers peers, @Nullable String newest) {
		if (this.nodes.get(node) != used || used.registry == null) {
			return;
		}
		record(node, peers);
		if (!used.identity.equals(peers.identity())) {
			this.nodes.put(node, new UsedNode(peers.identity(), used.registry));
		}
		PeerNodeSet self = self();
		PeerNodeSet other = conflictOf(self);
		if (other != null && newest != null) {
			this.obstacle = other;
			drop(newest, reason(self, other));
		}
		else {
			warnOfConflict();
		}
	}

	/**
	 * Looks at the instances in other stores again. Steps back for one that it had waited
	 * for, which was there first.
	 */
	public void compare() {
		PeerNodeSet self = self();
		conflicts(self).filter((other) -> other.elsewhere() && other.instance().equals(this.waitedFor))
			.findFirst()
			.ifPresent((other) -> List.copyOf(this.nodes.keySet()).forEach((node) -> drop(node, reason(self, other))));
		warnOfConflict();
	}

	private void warnOfConflict() {
		if (this.warned.size() >= MAX_WARNINGS) {
			this.warned.clear();
		}
		PeerNodeSet self = self();
		String conflict = conflicts(self).findFirst().map(self::conflictWith).orElse(null);
		this.conflict = conflict;
		if (conflict != null && this.warned.add(conflict)) {
			logger.atWarn().addKeyValue("instance", self.instance()).log("Locks may be held twice: {}", conflict);
		}
	}

	private void record(String node, RegisteredPeers peers) {
		this.reports.put(node, new Report(peers.others(), this.ticks));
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
		this.reports.values().removeIf((each) -> isExpired(each.since()));
		this.nodes.values().removeIf((used) -> used.registry == null && isExpired(used.lostAt));
		if (!this.reports.isEmpty() || !this.nodes.isEmpty()) {
			schedule();
			register(null);
		}
	}

	// The first tick may come at once
	private boolean isExpired(long since) {
		return this.ticks - since > this.ticksPerLifetime;
	}

	/** Notes that the connection to a node is lost. */
	public void lost(String node, NodeSetRegistry registry) {
		UsedNode used = this.nodes.get(node);
		if (used != null && used.registry == registry) {
			used.registry = null;
			used.lostAt = this.ticks;
		}
	}

	/** Stops using a node, as this instance shuts down. */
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

	private static final class UsedNode {

		private final String identity;

		private @Nullable NodeSetRegistry registry;

		private long lostAt;

		UsedNode(String identity, NodeSetRegistry registry) {
			this.identity = identity;
			this.registry = registry;
		}

	}

	private record Report(List<PeerNodeSet> others, long since) {

	}

}
