package io.quorumlock.quorum.lease;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import io.quorumlock.node.Answer;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.quorum.link.CombinedAnswer;
import io.quorumlock.quorum.session.Session;

/**
 * Checks that one node still has the grants whose votes this instance counts. A renewal
 * confirms only the session, which a node may keep although it
 * {@linkplain LeaseNode#mayLoseGrantsUnnoticed() has lost a grant}.
 * <p>
 * A <em>round</em> follows each regular renewal, so a lease time has three rounds. A
 * lease is left out of its first round, so that short locks cost nothing. It is checked
 * in its second round, because a replica lacks the latest grants, and then in every third
 * round. Only one slice of a round is under way at a time. Only the engine thread uses
 * this class.
 */
final class VoteCheck {

	private static final int ROUNDS_PER_LEASE_TIME = 3;

	private final LeaseGroup group;

	private final int node;

	private final DisputedVotes disputes;

	/** The leases that wait for a slice. */
	private Set<QuorumLease> due = new LinkedHashSet<>();

	/** The leases that have got no verdict, and are due again after the next renewal. */
	private final List<QuorumLease> postponed = new ArrayList<>();

	/** The number of leases in the current slice that have no answer yet. */
	private int unanswered;

	private int round;

	private long roundBegan;

	/** The highest number of a lease that any round has met. Numbers rise with time. */
	private long newest = -1;

	/** What {@link #newest} was before the last round. */
	private long newestBefore = -1;

	VoteCheck(LeaseGroup group, int node, DisputedVotes disputes) {
		this.group = group;
		this.node = node;
		this.disputes = disputes;
		this.roundBegan = group.thread().nanos();
	}

	/** Sends the checks that are due, now that the node has renewed the session. */
	void renewed() {
		long now = this.group.thread().nanos();

		// Some renewals come early, as those of a newcomer in the roll call do
		if (now - this.roundBegan >= this.group.leaseTime().toNanos() / (ROUNDS_PER_LEASE_TIME + 1)) {
			this.roundBegan = now;
			beginRound();
		}

		this.due.addAll(this.postponed);
		this.postponed.clear();
		if (this.unanswered == 0) {
			sendSlice();
		}
	}

	private void beginRound() {
		this.round = (this.round + 1) % ROUNDS_PER_LEASE_TIME;
		long highest = this.newest;
		for (QuorumLease lease : this.group.allLeases().copy()) {
			long number = lease.number();
			highest = Math.max(highest, number);
			if (number <= this.newest && (number > this.newestBefore || number % ROUNDS_PER_LEASE_TIME == this.round)) {
				this.due.add(lease);
			}
		}
		this.newestBefore = this.newest;
		this.newest = highest;
	}

	private void sendSlice() {
		Session session = this.group.sessions().current(this.node);
		if (session == null || this.due.isEmpty()) {
			return;
		}

		int names = 0;
		for (Iterator<QuorumLease> leases = this.due.iterator(); leases.hasNext() && names < VoteRepair.SLICE;) {
			QuorumLease lease = leases.next();
			leases.remove();
			if (countsVote(lease)) {
				names += lease.names().size();
				check(lease, session);
			}
		}

		if (this.due.isEmpty()) {
			// An emptied set would keep its table
			this.due = new LinkedHashSet<>();
		}
	}

	private boolean countsVote(QuorumLease lease) {
		return this.group.needs(lease) && lease.voterSet().includes(this.node);
	}

	private void check(QuorumLease lease, Session session) {
		this.unanswered++;
		CombinedAnswer whole = CombinedAnswer.settled(lease.names().size(), (answer, holdsNothing) -> {
			if (!session.isEnded() && countsVote(lease)) {
				apply(lease, session, answer);
			}
		}, (first) -> {
			if (--this.unanswered == 0 && !isUndecided(first)) {
				sendSlice();
			}
		});
		LeaseMessenger.ask(lease, this.node, whole,
				(name) -> new Operation.CheckGrant(session.id(), lease.number(), name, lease.token(), lease.block()));
	}

	private void apply(QuorumLease lease, Session session, Answer answer) {
		if (isUndecided(answer)) {
			this.postponed.add(lease);
		}
		else if (answer instanceof Answer.Granted) {
			this.disputes.confirmed(lease, this.node);
		}
		else if (answer instanceof Answer.NoSession) {
			this.group.sessions().gone(this.node, session);
		}
		else {
			this.disputes.refused(lease, this.node);
			this.group.removeVote(lease, this.node);
		}
	}

	/**
	 * A quarantined node gives the same answer whether it has the grant or not, and
	 * grants the lock to nobody else. The renewals find out whether it has the session.
	 */
	private static boolean isUndecided(Answer answer) {
		return answer instanceof Answer.Missing || answer instanceof Answer.Quarantined;
	}

}
