package io.quorumlock.quorum.link;

import io.quorumlock.quorum.settings.QuorumSettings;

/**
 * Knows which nodes are <em>intact</em>: they have lost nothing since the saved state was
 * last on a quorum. A majority of intact nodes has every confirmed value and token, but a
 * quorum that includes another node may lack them. Only a Redis quorum with a mark knows
 * of such losses, so all nodes of other stores count as intact. Sets of nodes are bit
 * sets. Only the engine thread uses this class.
 */
public final class IntactNodes {

	private final int majority;

	/** The version in which each node has last become intact again. */
	private final long[] intactSince;

	private long version;

	private int lost;

	private int unread;

	private Runnable readAgain = () -> {
	};

	/** Creates the knowledge about a number of nodes, all of which are intact. */
	public IntactNodes(int nodes) {
		this.majority = QuorumSettings.majority(nodes);
		this.intactSince = new long[nodes];
	}

	/**
	 * Records what the nodes have said.
	 * @param lostNow the nodes that may have lost data, and have not got it back
	 * @param unreadNow the nodes that have not yet said what they know of losses
	 */
	public void update(int lostNow, int unreadNow) {
		for (int node = 0; node < this.intactSince.length; node++) {
			if ((this.lost & ~lostNow & 1 << node) != 0) {
				this.intactSince[node] = ++this.version;
			}
		}
		this.lost = lostNow;
		this.unread = unreadNow;
	}

	/** Sets the task that finds out whether the nodes have got their data back. */
	public void readAgainWith(Runnable task) {
		this.readAgain = task;
	}

	void readAgain() {
		this.readAgain.run();
	}

	/**
	 * Returns the number that a request has to note when it is sent. The answer of a node
	 * that has got its data back since then may be from before that.
	 */
	public long version() {
		return this.version;
	}

	/** Returns whether a node may have lost data, and has not got it back. */
	public boolean hasLostData(int node) {
		return (this.lost & 1 << node) != 0;
	}

	/**
	 * Returns whether the answers of some nodes include every confirmed value and token.
	 * @param askedIn the {@link #version()} in which the nodes were asked
	 */
	public boolean suffice(int nodes, long askedIn) {
		int intact = 0;
		for (int node = 0; node < this.intactSince.length; node++) {
			intact += ((nodes & 1 << node) != 0 && counts(node, askedIn)) ? 1 : 0;
		}
		return isMajority(intact);
	}

	boolean counts(int node, long askedIn) {
		return ((this.lost | this.unread) & 1 << node) == 0 && this.intactSince[node] <= askedIn;
	}

	boolean isMajority(int count) {
		return count >= this.majority;
	}

	/** Returns whether a quorum of other nodes has all the data that a node may add. */
	boolean canSpare(int node, int others) {
		return hasLostData(node) || isMajority(Integer.bitCount(others & ~this.lost));
	}

}
