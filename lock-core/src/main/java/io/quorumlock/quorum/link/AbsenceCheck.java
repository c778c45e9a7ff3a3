package io.quorumlock.quorum.link;

import io.quorumlock.time.DefaultTimes;

/**
 * Has the absent nodes try a new connection when the quorum comes to depend on them.
 * <p>
 * After the network has dropped packets, a connection or an attempt to connect can hang
 * for seconds although the server is back. The other instances already report that server
 * as healthy, so an operator may stop the next one. Only a connection that is begun after
 * this failure shows whether the first server is still away.
 * <p>
 * Each failure leads to at most two checks, and checks are one reconnect pause apart. A
 * silent server is therefore asked about as often as a dead one at most, and only while
 * further failures occur. Only the engine thread uses this class.
 */
final class AbsenceCheck {

	private static final long PAUSE_NANOS = DefaultTimes.LONGEST_RECONNECT_PAUSE.toNanos();

	private final VotingNodes nodes;

	private boolean isScheduled;

	/** Whether a node has failed since the last check. */
	private boolean hasNewFailure;

	AbsenceCheck(VotingNodes nodes) {
		this.nodes = nodes;
	}

	/** Notes that a node has missed an answer, has refused to work, or has lost data. */
	void nodeFailed() {
		this.hasNewFailure = true;
		if (!this.isScheduled) {
			checkAfter(0);
		}
	}

	private void checkAfter(long nanos) {
		this.isScheduled = true;
		this.nodes.thread().schedule(nanos, this::check);
	}

	private void check() {
		this.isScheduled = false;
		if (this.hasNewFailure) {
			// The node that has failed is not yet known to be more than slow
			this.hasNewFailure = false;
			checkAfter(PAUSE_NANOS);
		}
		for (int node = 0; node < this.nodes.size(); node++) {
			if (this.nodes.link(node).condition().absentNanos() >= PAUSE_NANOS && !this.nodes.isReplaceable(node)) {
				this.nodes.link(node).tryNewConnection();
			}
		}
	}

}
