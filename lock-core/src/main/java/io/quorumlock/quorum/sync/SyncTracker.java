package io.quorumlock.quorum.sync;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import io.quorumlock.node.Answer;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.quorum.link.NodeLink;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.status.NodeSyncStatus;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Keeps what this instance has heard of the nodes and of the other instances, and
 * concludes which nodes are in sync. It sends no requests.
 */
final class SyncTracker {

	private final VotingNodes nodes;

	private final List<String> names;

	private final SyncRules rules;

	private final SyncLog log;

	private final LossTracker losses;

	private final long longestSaveMicros;

	/**
	 * The nodes whose token floors are ahead, each with the timer for the end of that.
	 */
	private final Map<Integer, Timers.Timer> floors = new HashMap<>();

	/** The readings of the nodes that answer, by their indexes. */
	private final SortedMap<Integer, NodeReading> readings = new TreeMap<>();

	/** The nodes that have failed to answer since the others were last in sync. */
	private final Set<Integer> absentees = new HashSet<>();

	/** See {@link StateSync#isMissedByCopy}. */
	private final BitSet missedByCopy = new BitSet();

	/** An instance that {@linkplain SyncRules#savesElsewhere saves elsewhere}, if any. */
	private @Nullable String dissenter;

	/** Whether such an instance has appeared, and the mark may not say so yet. */
	private boolean doubtsMark;

	private volatile Map<String, NodeSyncStatus> status = Map.of();

	SyncTracker(VotingNodes nodes, SyncRules rules, SyncLog log) {
		this.nodes = nodes;
		this.names = nodes.links().stream().map(NodeLink::name).toList();
		this.rules = rules;
		this.log = log;
		this.losses = new LossTracker(nodes, this.names, rules);
		this.longestSaveMicros = Math.min(TimeUnit.NANOSECONDS.toMicros(nodes.answerTimeoutNanos()),
				TimeUnit.MILLISECONDS.toMicros(nodes.guard().statusQuery().guardMillis()));
	}

	void start() {
		this.losses.expectRecords();
	}

	/**
	 * Returns the nodes. One that needs the state but must not get it counts as silent.
	 */
	SyncView view() {
		return new SyncView(this.names, this.nodes.quorum(),
				this.readings.values().stream().filter((each) -> !isLeftOut(each.node())).toList());
	}

	private boolean isLeftOut(int node) {
		return this.nodes.servers().isContested(node) && !isInSync(node);
	}

	/** Returns whether the server that this instance has for a node is in sync. */
	boolean isInSync(int node) {
		NodeReading reading = this.readings.get(node);
		return reading != null && this.rules.isInSync(reading,
				new SyncView(this.names, this.nodes.quorum(), List.copyOf(this.readings.values())));
	}

	/** Returns the status of each node by its name. Any thread may call this method. */
	Map<String, NodeSyncStatus> status() {
		return this.status;
	}

	boolean isMissedByCopy(int node) {
		return this.missedByCopy.get(node);
	}

	boolean doubtsMark() {
		return this.doubtsMark;
	}

	/** Returns whether a mark has to be suspended, or a node may be brought in sync. */
	boolean hasWork() {
		return this.doubtsMark || (this.dissenter == null && !areInSync(view()));
	}

	private boolean areInSync(SyncView view) {
		return view.all((node) -> this.rules.isInSync(node, view));
	}

	/** Notes the outcome of reading a node's record. */
	void read(int node, Answer answer) {
		if (answer instanceof Answer.SyncStatus found) {
			NodeReading reading = new NodeReading(node, found.incarnation(),
					this.rules.isSettled(found, this.longestSaveMicros), SyncRecord.read(found.text()));
			this.readings.put(node, reading);
			this.losses.read(reading);
		}
		else {
			this.readings.remove(node);
			this.absentees.add(node);
		}
		publish();
	}

	/** Notes the incarnation and the token floor that a node's status shows. */
	void heard(int node, Answer.VotingStatus status) {
		boolean hasChanged = noteFloor(node, this.rules.floorAheadMicros(status));
		NodeReading former = this.readings.get(node);
		if (former == null || former.incarnation() != status.incarnation()) {
			NodeReading reading = new NodeReading(node, status.incarnation(), false, SyncRecord.NONE);
			this.readings.put(node, reading);
			this.losses.heard(reading);
			hasChanged = true;
		}
		if (hasChanged) {
			publish();
		}
	}

	/** Returns whether the floor has begun or ceased to be ahead. */
	private boolean noteFloor(int node, long aheadMicros) {
		Timers.Timer former = this.floors.remove(node);
		if (former != null) {
			former.cancel();
		}
		if (aheadMicros > 0) {
			this.floors.put(node, this.nodes.thread().schedule(TimeUnit.MICROSECONDS.toNanos(aheadMicros), () -> {
				this.floors.remove(node);
				publish();
			}));
		}
		return (former != null) != (aheadMicros > 0);
	}

	void compare(PeerNodeSet self, List<PeerNodeSet> others) {
		String found = others.stream()
			.filter((other) -> this.rules.savesElsewhere(other, self, this.names.size()))
			.map(PeerNodeSet::instance)
			.findFirst()
			.orElse(null);
		this.doubtsMark |= found != null && this.dissenter == null;
		this.dissenter = found;
		publish();
	}

	/** Notes that no mark is in force from before the dissenter appeared. */
	void settleDoubt() {
		this.doubtsMark = false;
		publish();
	}

	/** Updates the status of the nodes. */
	void publish() {
		SyncView view = view();
		this.readings.keySet().stream().filter(this::isLeftOut).forEach(this.absentees::add);
		boolean areInSync = areInSync(view);
		if (areInSync) {
			this.absentees.clear();
		}
		Map<String, NodeSyncStatus> all = new HashMap<>();
		for (int node = 0; node < this.names.size(); node++) {
			String obstacle = this.nodes.servers().isContested(node)
					? "waiting until all instances are connected to the same server"
					: obstacle(this.readings.get(node), view);
			this.missedByCopy.set(node, !areInSync && wasMissed(this.readings.get(node), view));
			all.put(this.names.get(node), new NodeSyncStatus(obstacle.isEmpty(), obstacle));
		}
		this.status = Map.copyOf(all);
	}

	/** Returns whether a pass has gone on without a node, or may be doing so. */
	private boolean wasMissed(@Nullable NodeReading node, SyncView view) {
		return node != null && (this.absentees.contains(node.node()) || view.sources()
			.stream()
			.map((source) -> source.stored().merged())
			.anyMatch((merged) -> !merged.isEmpty() && !merged.contains(node.incarnation())));
	}

	private String obstacle(@Nullable NodeReading node, SyncView view) {
		if (node == null) {
			return "the node does not answer";
		}
		if (this.dissenter != null) {
			return "waiting until instance " + this.dissenter + " has the same lock.nodes and lock.quorum as this one";
		}
		if (this.doubtsMark || !this.rules.isInSync(node, view)) {
			return this.log.obstacle(view);
		}
		return this.floors.containsKey(node.node())
				? "waiting until the node grants every lock again, one lock.restart-guard after its restart" : "";
	}

}
