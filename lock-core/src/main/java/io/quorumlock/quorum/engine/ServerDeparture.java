package io.quorumlock.quorum.engine;

import java.util.List;
import java.util.stream.IntStream;

import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.WitnessNode;
import io.quorumlock.quorum.lease.LeaseGroups;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.quorum.sync.StateSync;

/**
 * Decides whether this instance may leave a server that still works, because the address
 * of its node has moved. The address may be wrong, and leaving is like losing the server,
 * so it must cost neither the saved state nor a lock. Only the engine thread uses this
 * class.
 */
record ServerDeparture(int node, VotingNodes nodes, StateSync sync,
		LeaseGroups groups) implements WitnessNode.Departure {

	/** Lets each node whose address may move ask before it follows. */
	static void guard(List<? extends LeaseNode> connections, VotingNodes nodes, StateSync sync, LeaseGroups groups) {
		for (int node = 0; node < connections.size(); node++) {
			if (connections.get(node) instanceof WitnessNode witness) {
				witness.leaveOnlyIf(new ServerDeparture(node, nodes, sync, groups));
			}
		}
	}

	@Override
	public boolean isAllowed(boolean haveOthersMoved) {
		// Each confirmed save has reached one of more nodes than these
		int spare = this.nodes.size() - this.nodes.quorum();
		boolean keepsState = others().filter(this.sync::hasState).count() > spare;
		if (!this.nodes.servers().isDisputed(this.node)) {
			return keepsState && !haveOthersMoved && others().count() >= this.nodes.quorum()
					&& !this.groups.needsVoteOf(this.node);
		}
		// The node grants nothing until the instances meet, so only the state matters
		if (IntStream.range(0, this.nodes.size()).anyMatch(this.sync::hasState)) {
			return keepsState || !this.sync.hasState(this.node);
		}
		// Nothing tells where the state is, so this must be the only server that is left
		return !haveOthersMoved && others().count() > spare;
	}

	private IntStream others() {
		return IntStream.range(0, this.nodes.size()).filter((other) -> other != this.node && this.nodes.canVote(other));
	}

}
