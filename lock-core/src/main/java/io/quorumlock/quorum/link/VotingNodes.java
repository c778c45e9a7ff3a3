package io.quorumlock.quorum.link;

import java.time.Duration;
import java.util.List;
import java.util.Locale;

import io.quorumlock.NodeVote;
import io.quorumlock.time.EngineThread;

/**
 * The nodes that vote, each behind its link.
 *
 * @param patienceNanos how long a question waits for a quorum of slow nodes
 */
public record VotingNodes(List<NodeLink> links, int quorum, RestartGuard guard, EngineThread thread,
		long patienceNanos) {

	/** Lets each link know whether the other nodes can replace the vote of its own. */
	public void introduce() {
		for (int i = 0; i < size(); i++) {
			int node = i;
			link(node).replaceableIf(() -> isReplaceable(node));
		}
	}

	private boolean isReplaceable(int node) {
		int prompt = 0;
		for (int other = 0; other < size(); other++) {
			prompt += (other != node && link(other).isPrompt() && !this.guard.isQuarantined(other)) ? 1 : 0;
		}
		return prompt >= this.quorum;
	}

	/** Begins a question that waits for slow nodes if its outcome depends on them. */
	public QuorumWait patience() {
		return new QuorumWait(this, this.patienceNanos);
	}

	/** Begins such a question for a caller that cannot wait longer than a limit. */
	public QuorumWait patience(Duration limit) {
		return new QuorumWait(this, Math.min(this.patienceNanos, limit.toNanos()));
	}

	/** Whether a node would be asked for its vote now, and may give it. */
	public boolean canVote(int node) {
		return link(node).isAvailable() && !this.guard.isQuarantined(node);
	}

	/** Whether so many requests are waiting that no quorum can be asked for more. */
	public boolean areOverloaded() {
		int withRoom = 0;
		for (NodeLink link : this.links) {
			withRoom += link.isFull() ? 0 : 1;
		}
		return withRoom < this.quorum;
	}

	/** Explains to a caller why the nodes were not asked during an overload. */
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

	/** Whether the connections of all may have been dropped. */
	public boolean mayBeStale() {
		for (NodeLink link : this.links) {
			if (!link.mayBeStale()) {
				return false;
			}
		}
		return true;
	}

}
