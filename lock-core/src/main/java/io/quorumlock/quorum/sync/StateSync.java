package io.quorumlock.quorum.sync;

import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;

import io.quorumlock.node.Answer;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.SyncOperation;
import io.quorumlock.node.set.SyncableNode;
import io.quorumlock.quorum.link.NodeRequest;
import io.quorumlock.quorum.link.NodeResultCollector;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.status.NodeSyncStatus;
import io.quorumlock.time.Entropy;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * This instance's part in keeping the nodes of a Redis quorum in sync.
 * <p>
 * While all nodes are in sync, it only listens to the status that they report anyway.
 * Otherwise, it repeats a <em>check</em>, which reads the record of each node and then
 * takes one step: it suspends the mark, claims the copying and begins a pass, renews its
 * claim, or stores the result of its pass. Each check begins anew from what the nodes
 * say, so a step that fails needs no remedy of its own.
 */
public final class StateSync {

	/** The shortest pause between two checks, unless a step has just succeeded. */
	private static final long SHORT_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

	/** The pause of an instance that waits for another instance, or for a node. */
	private static final long LONG_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

	/** How long a claim lasts. It outlasts a check in which a node does not answer. */
	private static final long CLAIM_MILLIS = TimeUnit.NANOSECONDS.toMillis(2 * SyncRequester.TIMEOUT_NANOS);

	/** The shortest pause between two readings that waiting callers cause. */
	private static final long READING_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	private static final int NO_CLAIM = -1;

	private final List<? extends LeaseNode> connections;

	private final VotingNodes nodes;

	private final String namespace;

	private final SyncRules rules;

	private final SyncRequester requester;

	private final SyncLog log;

	private final SyncTracker tracker;

	/** Whether there are several nodes, all of which can be given the state. */
	private final boolean applies;

	private final String id;

	/** The node on which this instance has claimed the copying. */
	private int claimedOn = NO_CLAIM;

	/** The pass of this instance, until its result is stored. */
	private @Nullable StateCopy pass;

	/** The incarnations of the sources in the last pass of this instance. */
	private List<Long> merged = List.of();

	private Timers.@Nullable Timer timer;

	private long dueAt;

	private boolean isChecking;

	private boolean hasJustRead;

	private boolean isClosed;

	/** Creates the part, which begins with {@link #start()}. */
	public StateSync(List<? extends LeaseNode> connections, VotingNodes nodes, String namespace, SyncRules rules,
			Entropy entropy) {
		this.connections = connections;
		this.nodes = nodes;
		this.namespace = namespace;
		this.rules = rules;
		this.requester = new SyncRequester(nodes);
		this.log = new SyncLog(namespace, rules);
		this.tracker = new SyncTracker(nodes, rules, this.log);
		this.applies = connections.size() > 1 && connections.stream().allMatch(SyncableNode.class::isInstance);
		this.id = this.applies ? entropy.id() : "";
	}

	/**
	 * Begins to watch the incarnations and records of the nodes, and the other instances.
	 */
	public void start() {
		if (!this.applies) {
			return;
		}
		this.tracker.start();
		this.nodes.intact().readAgainWith(this::readAgain);
		this.nodes.guard().onStatus((status, node) -> {
			this.tracker.heard(node, status);
			checkSoonIfNeeded();
		});
		this.nodes.servers().onContestChanged(() -> {
			this.tracker.publish();
			checkSoonIfNeeded();
		});
		((SyncableNode) this.connections.get(0)).watchNodeSets((self, others) -> {
			this.tracker.compare(self, others);
			checkSoonIfNeeded();
		});
	}

	/**
	 * Reads a node's record within the first batch of a new connection. An instance that
	 * does not keep its nodes in sync removes the record instead, because its saves will
	 * not reach the nodes that the mark names.
	 */
	public void connected(int node) {
		if (this.applies) {
			readRecord(node);
		}
		else if (this.connections.get(node) instanceof SyncableNode) {
			this.nodes.link(node).send(new SyncOperation.WriteRecord(this.namespace, ""), (answer) -> {
			});
		}
	}

	/**
	 * Returns the request with which a health check or a query reads a node's record too,
	 * or {@code null} unless the store is a Redis quorum.
	 */
	public @Nullable NodeRequest queryForRecord(int node) {
		return this.applies
				? new NodeRequest(new SyncOperation.ReadRecord(this.namespace), (answer) -> read(node, answer)) : null;
	}

	/**
	 * Returns the status of each node by its name, as of the node's last answer. The map
	 * is empty unless the store is a Redis quorum. Any thread may call this method.
	 */
	public Map<String, NodeSyncStatus> status() {
		return this.tracker.status();
	}

	/**
	 * Returns whether a node is known to have all the saved state that it should. That is
	 * assumed unless the store is a Redis quorum.
	 */
	public boolean hasState(int node) {
		return !this.applies || this.tracker.isInSync(node);
	}

	/**
	 * Returns whether a node answers again, but the saved state may have been copied
	 * without it. The other nodes may then agree on an outdated value.
	 */
	public boolean isMissedByCopy(int node) {
		return this.tracker.isMissedByCopy(node);
	}

	/** Stops copying, and leaves the rest to another instance. */
	public void close() {
		this.isClosed = true;
		cancelTimer();
		endPass();
	}

	private void read(int node, Answer answer) {
		if (answer instanceof Answer.SyncStatus) {
			this.tracker.read(node, answer);
			checkSoonIfNeeded();
		}
	}

	/** Reads the records out of turn, because callers wait for an intact node. */
	private void readAgain() {
		if (!this.hasJustRead) {
			this.hasJustRead = true;
			this.nodes.thread().schedule(READING_PAUSE_NANOS, () -> this.hasJustRead = false);
			IntStream.range(0, this.nodes.size()).forEach(this::readRecord);
		}
	}

	private void readRecord(int node) {
		this.nodes.link(node).send(new SyncOperation.ReadRecord(this.namespace), (answer) -> read(node, answer));
	}

	private void checkSoonIfNeeded() {
		if (this.tracker.hasWork()) {
			checkWithin(SHORT_PAUSE_NANOS);
		}
	}

	private void checkWithin(long nanos) {
		long at = this.nodes.thread().nanos() + nanos;
		if (!this.isClosed && !this.isChecking && (this.timer == null || this.dueAt - at > 0)) {
			cancelTimer();
			this.dueAt = at;
			this.timer = this.nodes.thread().schedule(nanos, this::check);
		}
	}

	private void cancelTimer() {
		if (this.timer != null) {
			this.timer.cancel();
			this.timer = null;
		}
	}

	private void check() {
		this.timer = null;
		if (!this.tracker.hasWork()) {
			endPass();
			return;
		}
		this.isChecking = true;
		// Only a reading from after the last page shows that no source was emptied
		boolean hasCopied = this.pass != null && this.pass.isDone();
		NodeResultCollector<Answer> poll = new NodeResultCollector<>(this.nodes.size(),
				(answers) -> step(this.tracker.view(), hasCopied));
		IntStream.range(0, this.nodes.size())
			.forEach((node) -> this.requester.ask(node, new SyncOperation.ReadRecord(this.namespace), (answer) -> {
				// If this waited for the slowest node, it could replace later news
				this.tracker.read(node, answer);
				poll.add(node, answer);
			}));
	}

	private void endCheck(long pauseNanos) {
		this.isChecking = false;
		checkWithin(pauseNanos);
	}

	private void step(SyncView view, boolean hasCopied) {
		boolean canWork = !this.isClosed && this.tracker.hasWork() && view.sources().size() > 1;
		if (!canWork || this.tracker.doubtsMark()
				|| (this.pass != null && !this.rules.mayContinue(this.pass.view(), view))) {
			endPass();
		}
		if (!canWork) {
			endCheck(LONG_PAUSE_NANOS);
		}
		else if (this.tracker.doubtsMark() ? this.rules.mustSuspend(view) : this.rules.isMarkedForOtherNodes(view)) {
			suspendMark(view);
		}
		else if (this.tracker.doubtsMark()) {
			this.tracker.settleDoubt();
			endCheck(0);
		}
		else if (this.pass != null && hasCopied) {
			finish(view, this.pass.copies());
		}
		else if (this.rules.mayMark(view) || !isMerged(view)) {
			claim(view);
		}
		else {
			endPass();
			// The instance that has made the first pass watches for the time of the
			// second
			boolean watches = this.merged.equals(view.incarnations()) && !view.all(NodeReading::isSettled);
			endCheck(watches ? SHORT_PAUSE_NANOS : LONG_PAUSE_NANOS);
		}
	}

	/**
	 * Returns whether a pass has already covered the sources. Instances that reach
	 * different nodes overwrite each other's records, so each also remembers its own
	 * pass.
	 */
	private boolean isMerged(SyncView view) {
		return this.merged.containsAll(view.incarnations())
				|| view.all((node) -> node.stored().merged().containsAll(view.incarnations()));
	}

	/** A node without the mark must not get it, because it would pass for a source. */
	private void suspendMark(SyncView view) {
		SyncMark mark = view.latestMark();
		this.merged = List.of();
		store(view, (node) -> new SyncRecord(node.mark().equals(mark) ? mark.suspended() : node.mark(), List.of()));
	}

	/**
	 * Takes or renews the claim. The pass begins only in the next check, because another
	 * instance may have finished the work since the nodes were read.
	 */
	private void claim(SyncView view) {
		int arbiter = view.arbiter();
		if (this.claimedOn != arbiter) {
			endPass();
		}
		this.requester.ask(arbiter, new SyncOperation.Claim(this.namespace, this.id, CLAIM_MILLIS), (answer) -> {
			if (answer instanceof Answer.Missing missing) {
				this.log.failed(this.nodes.name(arbiter), missing);
				endCheck(SHORT_PAUSE_NANOS);
			}
			else if (answer instanceof Answer.NotOwner) {
				endPass();
				endCheck(LONG_PAUSE_NANOS);
			}
			else if (this.claimedOn != arbiter) {
				this.claimedOn = arbiter;
				endCheck(0);
			}
			else {
				beginPass(view);
				endCheck(SHORT_PAUSE_NANOS);
			}
		});
	}

	private void beginPass(SyncView view) {
		if (this.pass == null) {
			this.pass = new StateCopy(view, this.namespace, this.requester, this.rules, this.log, () -> checkWithin(0));
			this.pass.run();
		}
	}

	private void finish(SyncView view, long copies) {
		this.log.copied(view, copies);
		this.merged = view.incarnations();
		store(view, (node) -> this.rules.mayMark(view) ? new SyncRecord(view.nextMark(), List.of())
				: new SyncRecord(node.mark(), view.incarnations()));
	}

	private void store(SyncView view, Function<NodeReading, SyncRecord> records) {
		NodeResultCollector<Answer> poll = new NodeResultCollector<>(view.sources().size(), (answers) -> {
			endPass();
			endCheck(answers.stream().allMatch(Answer.Ok.class::isInstance) ? 0 : LONG_PAUSE_NANOS);
		});
		for (NodeReading source : view.sources()) {
			this.requester.ask(source.node(),
					new SyncOperation.WriteRecord(this.namespace, records.apply(source).text()),
					(answer) -> poll.add(view.sources().indexOf(source), answer));
		}
	}

	/** Cancels the pass and gives up the claim, as far as this instance has them. */
	private void endPass() {
		if (this.pass != null) {
			this.pass.cancel();
			this.pass = null;
		}
		if (this.claimedOn != NO_CLAIM) {
			this.requester.ask(this.claimedOn, new SyncOperation.Claim(this.namespace, this.id, 0), (answer) -> {
			});
			this.claimedOn = NO_CLAIM;
		}
	}

}
