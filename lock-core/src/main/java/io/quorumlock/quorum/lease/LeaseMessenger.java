package io.quorumlock.quorum.lease;

import java.util.List;
import java.util.function.Function;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.link.CombinedAnswer;
import io.quorumlock.quorum.link.NodeResultCollector;
import io.quorumlock.quorum.link.QuorumWait;
import io.quorumlock.quorum.link.VotingNodes;
import io.quorumlock.quorum.session.Session;

/**
 * Sends the operations of a {@link QuorumLease} to the nodes, one for each of its names.
 * Only the engine thread uses this class.
 */
public final class LeaseMessenger {

	private static final Answer NOTHING_TO_RELEASE = new Answer.Ok();

	private LeaseMessenger() {
	}

	/** Sends a node one operation for each name, all in the same turn. */
	public static void ask(QuorumLease lease, int node, CombinedAnswer whole, Function<String, Operation> question) {
		VotingNodes nodes = lease.group().nodes();
		List<String> asked = lease.names();
		for (int i = 0; i < asked.size(); i++) {
			nodes.link(node).send(question.apply(asked.get(i)), whole.reply(i));
		}
	}

	/**
	 * Allows the instance {@code to} to take the lock over. The request is sent only
	 * once. If it is lost, the successor has to wait for the release.
	 */
	public static void yieldTo(QuorumLease lease, String to) {
		VotingNodes nodes = lease.group().nodes();
		for (int node = 0; node < nodes.size(); node++) {
			Session session = lease.heldUnder(node);
			if (session != null) {
				for (String name : lease.names()) {
					nodes.link(node).send(new Operation.Yield(session.id(), lease.number(), name, to), (answer) -> {
					});
				}
			}
		}
	}

	/**
	 * Releases an ended lease on the nodes whose votes it lacks. Such a node could still
	 * grant it from its queue, and would then keep the lock from the successor.
	 */
	static void leaveQueues(QuorumLease lease) {
		for (int node = 0; node < lease.group().nodes().size(); node++) {
			Session session = lease.heldUnder(node);
			if (session != null && !lease.voterSet().includes(node)) {
				for (String name : lease.names()) {
					lease.group().sessions().release(node, session, lease.number(), name, (answer) -> {
					});
				}
			}
		}
	}

	/** Tells the links that a node has granted the lease, which needs further votes. */
	public static void noteGrant(QuorumLease lease) {
		VotingNodes nodes = lease.group().nodes();
		for (int node = 0; node < nodes.size(); node++) {
			for (String name : lease.names()) {
				nodes.link(node).grantedElsewhere(lease.number(), name);
			}
		}
	}

	/** Tells the links that the caller has stopped waiting for their votes. */
	static void noteCallerGaveUp(QuorumLease lease) {
		VotingNodes nodes = lease.group().nodes();
		for (int node = 0; node < nodes.size(); node++) {
			for (String name : lease.names()) {
				nodes.link(node).gaveUp(lease.number(), name);
			}
		}
	}

	/**
	 * Sends the release to the nodes, and tells the collector whether each confirmed it.
	 */
	static void giveBack(QuorumLease lease, NodeResultCollector<Boolean> poll) {
		VotingNodes nodes = lease.group().nodes();
		List<String> owed = lease.names();
		QuorumWait wait = nodes.quorumWait();
		for (int node = 0; node < nodes.size(); node++) {
			int index = node;
			for (String name : owed) {
				// Drop a request that is still in the backlog, so that it is never
				// granted
				nodes.link(node).withdraw(lease.number(), name);
			}
			Session session = lease.heldUnder(node);
			if (session == null) {
				wait.expect(node, (answer) -> poll.add(index, true)).accept(NOTHING_TO_RELEASE);
				continue;
			}
			CombinedAnswer whole = new CombinedAnswer(owed.size(),
					(answer, ignored) -> poll.add(index, !(answer instanceof Answer.Missing)));
			for (int i = 0; i < owed.size(); i++) {
				lease.group()
					.sessions()
					.release(node, session, lease.number(), owed.get(i), wait.expect(node, whole.reply(i)));
			}
		}
	}

}
