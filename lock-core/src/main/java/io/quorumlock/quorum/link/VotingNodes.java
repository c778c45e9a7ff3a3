package io.quorumlock.quorum.link;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

import io.quorumlock.NodeVote;
import io.quorumlock.event.LockListener;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.connection.NodeLog;
import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.time.DefaultTimes;
import io.quorumlock.time.EngineThread;
import io.quorumlock.time.Entropy;

/**
 * The nodes that vote on locks. Other classes identify a node by its index.
 *
 * @param links the link to each node
 * @param quorum how many nodes must grant a lease
 * @param guard knows which nodes are in quarantine
 * @param servers knows the nodes for which other instances use other servers
 * @param intact knows which nodes have lost saved state
 * @param thread the engine thread
 * @param answerTimeoutNanos how long a request waits for slow nodes on which it depends
 */
public record VotingNodes(List<NodeLink> links, int quorum, RestartGuard guard, ServerAgreement servers,
		IntactNodes intact, EngineThread thread, long answerTimeoutNanos) {

	/** How long an instance may need to notice that a node is back. */
	public static final long RETURN_NANOS = 2 * DefaultTimes.LONGEST_RECONNECT_PAUSE.toNanos();

	/**
	 * Creates the voters, and tells each link how to find out whether the other nodes can
	 * replace its node.
	 * @param links the links to the {@code connections}, in the same order
	 */
	public static VotingNodes of(List<? extends LeaseNode> connections, List<NodeLink> links, QuorumSettings settings,
			ServerAgreementRules rules, EngineThread thread, LockListener events, Entropy entropy) {
		Duration guard = settings.restartGuard();
		VotingNodes nodes = new VotingNodes(links, settings.quorum(),
				new RestartGuard(links, guard, thread.ticker(), thread.timers(), events),
				new ServerAgreement(connections, links, settings.instanceId(), guard, rules, thread, entropy),
				new IntactNodes(links.size()), thread,
				Math.max(settings.storeTimeout().toNanos(), settings.nodeTimeout().toNanos()));
		for (int i = 0; i < links.size(); i++) {
			int node = i;
			links.get(node).replaceableIf(() -> nodes.isReplaceable(node));
			connections.get(node).whileRefusing(() -> nodes.guard().sendStatusQuery(node));
			if (links.size() > 1) {
				connections.get(node).joinQuorum(() -> nodes.outlookWithout(nodes.name(node)));
			}
		}
		if (links.size() > 1) {
			AbsenceCheck check = new AbsenceCheck(nodes);
			links.forEach((link) -> link.condition().onFailure(check::nodeFailed));
			nodes.guard().onLoss(check::nodeFailed);
		}
		return nodes;
	}

	boolean isReplaceable(int node) {
		int prompt = 0;
		for (int other = 0; other < size(); other++) {
			prompt |= (other != node && link(other).condition().isPrompt() && !abstains(other)) ? 1 << other : 0;
		}
		return Integer.bitCount(prompt) >= this.quorum && this.intact.canSpare(node, prompt);
	}

	/** Returns whether a node is slow or has failed, while a quorum is prompt. */
	public boolean isOutsidePromptQuorum(int node) {
		return !link(node).condition().isPrompt() && IntStream.range(0, size())
			.filter((other) -> link(other).condition().isPrompt())
			.count() >= this.quorum;
	}

	/** Says in a sentence whether locks work while one of several nodes does not. */
	public String outlookWithout(String name) {
		int voting = 0;
		int uncertain = 0;
		for (int node = 0; node < size(); node++) {
			if (!name(node).equals(name)) {
				boolean mayVote = canVote(node) && !link(node).refusesRequests();
				if (link(node).isConnecting() || (mayVote && link(node).condition().absentNanos() >= 0)) {
					uncertain++;
				}
				else if (mayVote) {
					voting++;
				}
			}
		}
		if (voting < this.quorum && voting + uncertain >= this.quorum) {
			return NodeLog.UNKNOWN_OUTLOOK;
		}
		String votes = voting + " of the " + size() + " nodes can vote, and " + this.quorum + " are needed";
		return ((voting >= this.quorum) ? "Locks still work, because " : "New locks fail for now, because ") + votes;
	}

	/**
	 * Returns whether one of several nodes has only just failed. An operator may have
	 * stopped it because another node is back, which not all instances have noticed yet.
	 */
	public boolean hasNodeJustFailed() {
		return size() > 1 && (this.guard.nanosSinceLoss() < RETURN_NANOS || IntStream.range(0, size())
			.anyMatch((node) -> link(node).condition().absentNanos() >= 0 && hasAnsweredLately(node)));
	}

	boolean hasAnsweredLately(int node) {
		return link(node).condition().absentNanos() < RETURN_NANOS;
	}

	/** Starts a request that waits for slow nodes if its outcome depends on them. */
	public QuorumWait quorumWait() {
		return new QuorumWait(this, this.answerTimeoutNanos);
	}

	/** Starts a request that waits for slow nodes, but no longer than the given limit. */
	public QuorumWait quorumWait(Duration limit) {
		return new QuorumWait(this, Math.min(this.answerTimeoutNanos, limit.toNanos()));
	}

	/**
	 * Returns whether a node would be asked now, and does not {@link #abstains abstain}.
	 */
	public boolean canVote(int node) {
		return link(node).isAvailable() && !abstains(node);
	}

	/**
	 * Returns whether a node is in quarantine or disputed, so that it grants no new
	 * locks. Any thread may call this method.
	 */
	public boolean abstains(int node) {
		return this.guard.isQuarantined(node) || this.servers.isDisputed(node);
	}

	/**
	 * Says why a node abstains, and for whom its roll call is waiting. Returns an empty
	 * string if there is nothing to say.
	 */
	public String describe(int node) {
		String quarantine = this.guard.describe(node);
		String dispute = this.servers.describe(node, this.guard.isQuarantined(node));
		return (quarantine.isEmpty() || dispute.isEmpty()) ? quarantine + dispute : quarantine + "; " + dispute;
	}

	/** Returns whether so many requests are waiting that no quorum has room for more. */
	public boolean areOverloaded() {
		int withRoom = 0;
		for (NodeLink link : this.links) {
			withRoom += link.isFull() ? 0 : 1;
		}
		return withRoom < this.quorum;
	}

	/** Returns the votes that explain to a caller why an overload refused its call. */
	public List<NodeVote> overload() {
		String full = String.format(Locale.ROOT,
				"overloaded: %,d requests of this instance are already waiting "
						+ "for it, which is the limit. Limit how many calls the application makes at once",
				OverloadRules.QUEUE_LIMIT);
		return this.links.stream()
			.map((link) -> new NodeVote(link.name(), NodeVote.Vote.NOT_ASKED, link.isFull() ? full : ""))
			.toList();
	}

	public int size() {
		return this.links.size();
	}

	public NodeLink link(int node) {
		return this.links.get(node);
	}

	public String name(int node) {
		return this.links.get(node).name();
	}

	/** Returns whether all connections were idle so long that they may be broken. */
	public boolean mayBeStale() {
		for (NodeLink link : this.links) {
			if (!link.mayBeStale()) {
				return false;
			}
		}
		return true;
	}

}
