package io.quorumlock.quorum.link;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Declaration;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.WitnessNode;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Entropy;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Keeps two servers from voting as one node. That would happen when the address of a node
 * moves while the former server still runs, and only some instances reconnect.
 * <p>
 * With each renewal, an instance {@linkplain Declaration declares} to each node, the
 * <em>witness</em>, which processes it uses for the other nodes. The witness answers with
 * a <em>rival</em> if any instance has declared another process for one of them. The
 * instance then counts no new grant of that node, and looks its address up again.
 * <p>
 * <b>Why it is safe.</b> Each quorum that includes the node also includes a witness. A
 * renewal on any node is accompanied by a declaration to each witness that the instance
 * reaches, and that declaration lasts at least as long as the lease. Of two instances
 * that declare different processes to one witness, the later one learns of the rival
 * before it counts a grant, and waits until the other instance no longer counts any vote
 * of its process.
 * <p>
 * <b>Why a restart stays short.</b> An instance stops declaring a former process as soon
 * as it has registered its leases again, for which the roll call waits too. The
 * declaration of an instance that has died ends before the quarantine does.
 * <p>
 * Only the engine thread uses this class, unless a method says otherwise.
 */
public final class ServerAgreement {

	private static final Logger logger = Loggers.get(ServerAgreement.class);

	/** How often to check whether the votes of a former process still count. */
	private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	/** A conflict usually ends by itself within this time, when the caches of DNS do. */
	private static final long WARNING_MILLIS = TimeUnit.MINUTES.toMillis(1);

	private static final Answer DISPUTED = new Answer.Quarantined(0);

	private static final Answer UNCONFIRMED = new Answer.NoSession();

	private final ServerAgreementRules rules;

	private final EngineThread thread;

	/** The nodes that take part, by their indexes. The map never changes. */
	private final Map<Integer, WitnessedNode> nodes = new TreeMap<>();

	private final Map<Integer, Witness> witnesses = new TreeMap<>();

	/** The indexes of the witnesses, as a bit set. */
	private final int witnessBits;

	private final WarnOnce warnOnce = new WarnOnce(logger);

	/** The nodes for which a running instance has another server, as a bit set. */
	private int contested;

	private Runnable onContestChanged = () -> {
	};

	private volatile @Nullable String conflict;

	/** Creates the agreement. It does nothing unless at least two nodes are witnesses. */
	public ServerAgreement(List<? extends LeaseNode> connections, List<NodeLink> links, String instance, Duration guard,
			ServerAgreementRules rules, EngineThread thread, Entropy entropy) {
		this.rules = rules;
		this.thread = thread;
		long guardMillis = guard.toMillis();
		if (rules.applies(guardMillis) && connections.stream().filter(WitnessNode.class::isInstance).count() > 1) {
			for (int node = 0; node < connections.size(); node++) {
				if (connections.get(node) instanceof WitnessNode witness) {
					this.nodes.put(node,
							new WitnessedNode(witness, links.get(node), guardMillis, rules, thread.ticker()));
				}
			}
			Witness.Declarer self = new Witness.Declarer(entropy.id(), instance, guardMillis);
			this.nodes.keySet().forEach((node) -> addWitness(node, links.get(node), self));
		}
		this.witnessBits = this.nodes.keySet().stream().mapToInt((node) -> 1 << node).sum();
	}

	private void addWitness(int node, NodeLink link, Witness.Declarer self) {
		Map<Integer, WitnessedNode> others = new TreeMap<>(this.nodes);
		others.remove(node);
		Witness witness = new Witness(node, link, others, self, this.thread, this::review);
		this.witnesses.put(node, witness);
		link.accompanyStatusQueries(witness::declare);
	}

	/**
	 * Declares the process behind a new connection. Call this before anything is sent on
	 * the connection.
	 * @param countsEarlierVotes tells whether a vote from before this call still counts
	 */
	public void connected(int node, BooleanSupplier countsEarlierVotes) {
		WitnessedNode witnessed = this.nodes.get(node);
		if (witnessed != null) {
			boolean isPolling = witnessed.hasFormers();
			witnessed.connected(countsEarlierVotes);
			witnessed.dropFormers();
			declareToOthers(node);
			review();
			if (!isPolling) {
				pollFormers(node, witnessed);
			}
		}
	}

	/**
	 * Makes the declarations outlast a renewal that is about to be sent to any node.
	 * Otherwise, a lease could live on two nodes after its declaration has ended on the
	 * third, which may be the only witness that a rival reads.
	 */
	public void renewing(Duration leaseTime) {
		if (this.rules.declaresToAll()) {
			this.witnesses.values().forEach((witness) -> witness.declareFor(leaseTime));
		}
	}

	private void pollFormers(int node, WitnessedNode witnessed) {
		if (witnessed.hasFormers()) {
			this.thread.schedule(POLL_NANOS, () -> {
				if (witnessed.dropFormers()) {
					declareToOthers(node);
				}
				pollFormers(node, witnessed);
			});
		}
	}

	private void declareToOthers(int node) {
		this.witnesses.forEach((index, witness) -> {
			if (index != node) {
				witness.declare();
			}
		});
	}

	/**
	 * Returns the answer that takes the place of a node's new grant, or {@code null} if
	 * the grant counts.
	 * @param grantors all nodes that have granted the lock so far, as a bit set
	 */
	public @Nullable Answer objection(int node, int grantors) {
		WitnessedNode witnessed = this.nodes.get(node);
		if (witnessed == null) {
			return null;
		}
		if (!this.rules.counts(witnessed.isDisputed())) {
			return DISPUTED;
		}
		int needed = grantors & this.witnessBits & ~(1 << node);
		if (this.rules.countsBeside(witnessed.isConfirmedBy(needed))) {
			return null;
		}
		// The next voting round follows this declaration
		this.witnesses.forEach((index, witness) -> {
			if (!witnessed.isConfirmedBy(needed & 1 << index)) {
				witness.declare();
			}
		});
		return UNCONFIRMED;
	}

	/**
	 * Returns whether a held lease may count the vote that a node has given it again. A
	 * rival on another process could win the lock when the lease's other votes end, so it
	 * has to have heard of the dispute by then.
	 * @param heldNanos for how long the lease is held without that vote
	 */
	public boolean countsRegrant(int node, long heldNanos) {
		WitnessedNode witnessed = this.nodes.get(node);
		return witnessed == null || this.rules.countsRegrant(witnessed.rivalsHearWithin(heldNanos));
	}

	/** Returns whether a node's new grants do not count. Any thread may call this. */
	public boolean isDisputed(int node) {
		WitnessedNode witnessed = this.nodes.get(node);
		return witnessed != null && witnessed.isDisputed();
	}

	/** Returns whether the saved state may be copied to a node. */
	public boolean acceptsCopies(int node) {
		WitnessedNode witnessed = this.nodes.get(node);
		return witnessed == null || (!witnessed.isUnheard() && !isContested(node));
	}

	/** Returns whether an instance that may be running has another server for a node. */
	public boolean isContested(int node) {
		return (this.contested & 1 << node) != 0;
	}

	/**
	 * Sets the listener for each change of the {@linkplain #isContested contested} nodes.
	 */
	public void onContestChanged(Runnable listener) {
		this.onContestChanged = listener;
	}

	/**
	 * Says why a node is disputed, or returns an empty string if there is nothing to say.
	 * @param isQuarantined whether a quarantine already explains a dispute that will pass
	 */
	String describe(int node, boolean isQuarantined) {
		WitnessedNode witnessed = this.nodes.get(node);
		Dispute dispute = (witnessed != null) ? witnessed.dispute() : null;
		return (dispute != null && (dispute.isConflict() || !isQuarantined)) ? dispute.reason() : "";
	}

	/**
	 * Describes a node that has two servers, or returns {@code null} if there is none.
	 * Any thread may call this method.
	 */
	public @Nullable String conflict() {
		return this.conflict;
	}

	/** Draws the conclusions after a node or a witness has changed. */
	private void review() {
		int before = this.contested;
		this.contested = 0;
		this.nodes.forEach((node, witnessed) -> this.contested |= witnessed.hasRunningRival() ? 1 << node : 0);
		if (this.contested != before) {
			this.onContestChanged.run();
		}
		List<ServerConflict> found = this.nodes.values()
			.stream()
			.map(WitnessedNode::conflict)
			.filter(Objects::nonNull)
			.toList();
		this.conflict = found.isEmpty() ? null : found.get(0).description();
		for (ServerConflict each : found) {
			if (each.lastedMillis() >= WARNING_MILLIS) {
				this.warnOnce.about(each.node()).addKeyValue("node", each.node()).log("{}", each.description());
			}
		}
		if (found.isEmpty() && this.warnOnce.hasWarned()
				&& this.nodes.values().stream().noneMatch(WitnessedNode::isDisputed)) {
			this.warnOnce.reset();
			logger.info("The conflict about the servers of the Redis nodes has ended");
		}
	}

	/**
	 * Ends this instance's part. Call this before the sessions are closed.
	 * @param keepsLocks whether locks stay taken after the shutdown
	 * @return a future that completes when the nodes have answered or timed out
	 */
	public CompletableFuture<Void> leave(boolean keepsLocks) {
		return CompletableFuture.allOf(this.witnesses.values().stream().map((witness) -> {
			CompletableFuture<Void> done = new CompletableFuture<>();
			witness.leave(this.rules.withdraws(keepsLocks), () -> done.complete(null));
			return done;
		}).toArray(CompletableFuture<?>[]::new));
	}

}
