package io.quorumlock.quorum.lease;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import io.quorumlock.quorum.session.Session;
import io.quorumlock.quorum.session.Sessions;
import io.quorumlock.time.Moment;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * A set of nodes, with the leases that exactly these nodes have granted. The deadline of
 * a lease depends only on the sessions on its nodes, so these leases share one deadline
 * and one timer. A renewal moves the deadline once for all of them.
 * <p>
 * A node that has lost its data grants nothing new during its quarantine. Its earlier
 * vote therefore still protects a lease, but only until the deadline of the lost session.
 * The set records such a <em>former</em> vote in a separate bit.
 * <p>
 * Any thread may read the deadline. Only the engine thread uses the other methods.
 */
public final class VoterSet {

	/** The offset of the bits for former votes. */
	private static final int FORMER = 16;

	private static final int VOTERS = (1 << FORMER) - 1;

	private final int nodes;

	private final LeaseGroup group;

	private final Sessions sessions;

	private final Ticker ticker;

	private final RoundRobinLeases leases = new RoundRobinLeases();

	private volatile Moment deadline;

	private volatile boolean isShortened;

	private Timers.@Nullable Timer timer;

	VoterSet(int nodes, LeaseGroup group) {
		this.nodes = nodes;
		this.group = group;
		this.sessions = group.sessions();
		this.ticker = group.thread().ticker();
		this.deadline = Objects.requireNonNullElseGet(compute(), () -> Moment.now(this.ticker));
		this.isShortened = endsWithShortenedSession();
	}

	/**
	 * Returns the votes as a bit set. The lower 16 bits are the current votes, and the
	 * upper 16 bits are the former votes.
	 */
	int nodes() {
		return this.nodes;
	}

	/** Returns the current votes as a bit set, without the former votes. */
	int voters() {
		return this.nodes & VOTERS;
	}

	boolean includes(int node) {
		return (this.nodes & 1 << node) != 0;
	}

	/** Returns the number of current and former votes, without those of some nodes. */
	int votesWithout(int excluded) {
		return Integer.bitCount((this.nodes | this.nodes >>> FORMER) & VOTERS & ~excluded);
	}

	boolean includesFormer(int node) {
		return includes(node + FORMER);
	}

	/** Returns the bit set with a node's current vote, which replaces its former vote. */
	int with(int node) {
		return (this.nodes & ~(1 << (node + FORMER))) | (1 << node);
	}

	/** Returns the bit set without a node's current vote. */
	int without(int node) {
		return this.nodes & ~(1 << node);
	}

	/** Returns the bit set without a node's former vote. */
	int withoutFormer(int node) {
		return without(node + FORMER);
	}

	/**
	 * Returns the bit set in which a node's current vote has become a former vote.
	 * @param again whether the node's earlier former session is still valid, so that an
	 * existing former vote stays
	 */
	int withFormer(int node, boolean again) {
		int former = 1 << (node + FORMER);
		int others = this.nodes & ~(1 << node | former);
		return (includes(node) || (again && (this.nodes & former) != 0)) ? others | former : others;
	}

	/** Returns until when the leases are held if they are not renewed. */
	public Moment deadline() {
		return this.deadline;
	}

	/** Returns whether a release comes too late. Any thread may call this method. */
	boolean hasExpired(Moment now) {
		return this.group.isTooLate(now, this.deadline);
	}

	/**
	 * Returns whether the deadline is that of a newcomer in the roll call. Any thread may
	 * call this method.
	 */
	boolean isShortened() {
		return this.isShortened;
	}

	/** Returns the number of votes whose sessions are still valid. */
	public int backers() {
		return (int) deadlines().stream().filter((each) -> each.isAhead(this.ticker)).count();
	}

	boolean isEmpty() {
		return this.leases.size() == 0;
	}

	RoundRobinLeases leases() {
		return this.leases;
	}

	void add(QuorumLease lease) {
		this.leases.add(lease);
		if (this.timer == null) {
			arm();
		}
	}

	void remove(QuorumLease lease) {
		this.leases.remove(lease);
	}

	/**
	 * Recomputes the deadline after a renewal. If the old deadline has already passed,
	 * the leases of this set are lost first, so the renewal cannot revive them.
	 */
	void renew() {
		Moment later = compute();
		if (!this.deadline.isAhead(this.ticker)) {
			loseAll();
		}
		if (later != null) {
			this.deadline = later;
			this.isShortened = endsWithShortenedSession();
		}
	}

	private @Nullable Moment compute() {
		return this.group.deadline(deadlines());
	}

	/** Returns the deadlines of the confirmed sessions under which the nodes voted. */
	private List<Moment> deadlines() {
		List<Moment> deadlines = new ArrayList<>();
		for (int bit = 0; this.nodes >> bit != 0; bit++) {
			Session session = includes(bit) ? session(bit) : null;
			Moment each = (session != null) ? session.deadline() : null;
			if (each != null) {
				deadlines.add(each);
			}
		}
		return deadlines;
	}

	private boolean endsWithShortenedSession() {
		for (int bit = 0; this.nodes >> bit != 0; bit++) {
			Session session = includes(bit) ? session(bit) : null;
			Moment each = (session != null && session.isShortened()) ? session.deadline() : null;
			if (each != null && each.nanos() == this.deadline.nanos()) {
				return true;
			}
		}
		return false;
	}

	private @Nullable Session session(int bit) {
		return (bit < FORMER) ? this.sessions.current(bit) : this.sessions.former(bit - FORMER);
	}

	/** Sets a timer for the deadline. A second timer does no harm. */
	void arm() {
		this.timer = this.group.thread().schedule(this.deadline.remainingNanos(this.ticker), this::due);
	}

	/**
	 * Handles the timer. A renewal does not reset the timer, so the deadline may have
	 * moved since the timer was set.
	 */
	private void due() {
		this.timer = null;
		if (isEmpty()) {
			return;
		}
		if (this.deadline.isAhead(this.ticker)) {
			arm();
		}
		else {
			loseAll();
		}
	}

	private void loseAll() {
		this.leases.copy().forEach(QuorumLease::expire);
	}

}
