package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

import io.quorumlock.QuarantineCause;
import io.quorumlock.event.NodeEvent;
import io.quorumlock.log.Loggers;
import io.quorumlock.node.Answer;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.time.Ticker;
import org.slf4j.Logger;

/**
 * Logs the start and the end of quarantines. A node that may have lost data is a warning.
 * New servers are no fault, so one line for all of them says when locks will be granted.
 * This class is thread-safe.
 */
final class QuarantineLog {

	private static final Logger logger = Loggers.get(LockLog.class);

	private final List<? extends LeaseNode> nodes;

	private final int quorum;

	private final Ticker ticker;

	/** Says whether locks work without the node of the given name. */
	private final UnaryOperator<String> outlook;

	/** The nodes whose quarantine was a warning, and has not ended. */
	private final Set<String> damaged = ConcurrentHashMap.newKeySet();

	/** When each new node begins to vote, on the monotonic clock. */
	private final Map<String, Long> fresh = new ConcurrentHashMap<>();

	/** Whether the log has said when the first locks will be granted. */
	private final AtomicBoolean hasAnnouncedWait = new AtomicBoolean();

	/** The new nodes that no line has named. */
	private final Set<String> unnamed = ConcurrentHashMap.newKeySet();

	/** The nodes that have answered, as a bit set. Engine thread only. */
	private int answered;

	/** Whether a node voted when it first answered. Engine thread only. */
	private boolean hasOlderNode;

	QuarantineLog(List<? extends LeaseNode> nodes, int quorum, Ticker ticker, UnaryOperator<String> outlook) {
		this.nodes = nodes;
		this.quorum = quorum;
		this.ticker = ticker;
		this.outlook = outlook;
	}

	void began(NodeEvent.Restarted event) {
		if (event.cause() == QuarantineCause.NEW) {
			this.fresh.put(event.node(), this.ticker.nanos() + event.guard().toNanos());
			this.unnamed.add(event.node());
			announceWait();
			return;
		}
		this.damaged.add(event.node());
		logger.atWarn()
			.addKeyValue("node", event.node())
			.addKeyValue("cause", event.cause().code())
			.log("Lock {} {} {}, so it may have forgotten locks. It is quarantined and grants no new locks "
					+ "for up to {} s, until earlier locks have expired or been registered again. {}The quarantine "
					+ "ends by itself; its greatest length is lock.restart-guard. Unless you expected this, "
					+ "look for the cause in the log of the server", noun(), event.node(), event.cause().phrase(),
					event.guard().toSeconds(), (this.nodes.size() > 1) ? this.outlook.apply(event.node()) + ". " : "");
	}

	/**
	 * Names the new nodes once an older node has answered. This is no first start then,
	 * and a server that has restarted without its data looks like a new one. Called on
	 * the engine's thread for each status.
	 */
	void heard(Answer.VotingStatus status, int node) {
		this.hasOlderNode |= status.voting() && (this.answered & 1 << node) == 0;
		this.answered |= 1 << node;
		if (this.hasOlderNode && !this.unnamed.isEmpty()) {
			this.fresh.forEach((name, votesAt) -> {
				if (this.unnamed.remove(name)) {
					logger.atInfo()
						.addKeyValue("node", name)
						.log("Lock node {} is new, or has restarted without its data. It begins to vote in {} s", name,
								secondsUntil(votesAt));
				}
			});
		}
	}

	void ended(String node) {
		this.fresh.remove(node);
		this.unnamed.remove(node);
		if (this.damaged.remove(node)) {
			logger.atInfo()
				.addKeyValue("node", node)
				.log("Lock {} {} has left its quarantine, and grants locks again", noun(), node);
		}
		if (hasQuorumWithout(this::isQuarantined) && this.hasAnnouncedWait.compareAndSet(true, false)) {
			logger.info("Locks are granted from now on");
		}
	}

	/**
	 * Returns whether the log says why the store grants no locks. The nodes themselves
	 * warn of missing connections and of refused requests.
	 */
	boolean explainsRefusal() {
		announceWait();
		return !this.damaged.isEmpty() || !hasQuorumWithout(this::isQuarantined);
	}

	/** Says when locks will be granted, if only new nodes stand in the way. */
	private void announceWait() {
		if (!hasQuorumWithout(this::isQuarantined) && hasQuorumWithout(this.damaged::contains)
				&& this.hasAnnouncedWait.compareAndSet(false, true)) {
			logger.info("Locks will be granted in {} s at the latest. A new server waits for this long, in case it "
					+ "replaces one whose locks are still held. Until then, calls that need a lock wait or fail",
					this.fresh.values().stream().mapToLong(this::secondsUntil).max().orElse(0));
		}
	}

	private long secondsUntil(long nanos) {
		return Duration.ofNanos(Math.max(0, nanos - this.ticker.nanos())).plusMillis(999).toSeconds();
	}

	private boolean isQuarantined(String node) {
		return this.damaged.contains(node) || this.fresh.containsKey(node);
	}

	private boolean hasQuorumWithout(Predicate<String> isLeftOut) {
		return this.nodes.stream()
			.filter((node) -> node.problem().isEmpty() && !node.refusesRequests() && !isLeftOut.test(node.name()))
			.count() >= this.quorum;
	}

	private String noun() {
		return (this.nodes.size() > 1) ? "node" : "store";
	}

}
