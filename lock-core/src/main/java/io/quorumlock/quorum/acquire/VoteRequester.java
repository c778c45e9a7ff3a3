package io.quorumlock.quorum.acquire;

import java.time.Duration;
import java.time.temporal.ChronoUnit;

import io.quorumlock.event.NodeEvent;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.lease.LeaseGroup;
import io.quorumlock.quorum.lease.LeaseMessenger;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.quorum.link.CombinedAnswer;
import io.quorumlock.quorum.session.Session;

/**
 * Sends one voting round of requests, for all names of a lease to all nodes. It records
 * in the lease which nodes may grant it, so that these nodes get a release whatever
 * happens.
 */
final class VoteRequester {

	private VoteRequester() {
	}

	static void send(QuorumLease lease, LeaseGroup group, boolean enqueue, Listener listener) {
		for (int node = 0; node < group.nodes().size(); node++) {
			sendTo(node, lease, group, enqueue, listener);
		}
	}

	static void sendTo(int node, QuorumLease lease, LeaseGroup group, boolean enqueue, Listener listener) {
		Session session = group.sessions().use(node);
		lease.asked(node, session);
		CombinedAnswer whole = new CombinedAnswer(lease.names().size(), (answer, holdsNothing) -> {
			// A queued request is not refused for good, as the node may grant it later
			if (holdsNothing && !(enqueue && answer instanceof Answer.Taken)) {
				lease.refused(node, session);
			}
			learnAboutNode(group, node, session, answer);
			listener.voted(node, session, answer);
		});
		LeaseMessenger.ask(lease, node, whole, (name) -> new Operation.Acquire(session.id(), lease.number(), name,
				lease.token(), lease.block(), enqueue));
	}

	private static void learnAboutNode(LeaseGroup group, int node, Session session, Answer answer) {
		if (answer instanceof Answer.NoSession) {
			group.sessions().gone(node, session);
		}
		group.nodes().guard().noteQuarantine(node, answer);
		if (answer instanceof Answer.Ahead ahead) {
			long micros = group.thread().ticker().wallMicros() - ahead.nodeMicros();
			group.events()
				.onEvent(new NodeEvent.ClockAhead(group.nodes().name(node), Duration.of(micros, ChronoUnit.MICROS)));
		}
	}

	/** Receives the vote of each node, combined over all names of the lease. */
	interface Listener {

		void voted(int node, Session session, Answer answer);

	}

}
