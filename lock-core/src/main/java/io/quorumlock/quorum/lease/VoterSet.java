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
 * A set of nodes that have voted for the same leases. These leases share one deadline and
 * one timer. Any thread may read the deadline; everything else is confined to the
 * engine's thread.
 */
public final class VoterSet {

	/** The position of the bits for votes under former sessions. */
	private static final int FORMER = 16;

	private static final int VOTERS = (1 << FORMER) - 1;

	private final int nodes;

	private final LeaseGroup group;

	private final Sessions sessions;

	private final Ticker ticker;

	private final RoundRobinLeases leases = new RoundRobinLeases();

	private volatile Moment deadline;

	private Timers.@Nullable Timer timer;

	VoterSet(int nodes, LeaseGroup group) {
		this.nodes = nodes;
		this.group = group;
		this.sessions = group.sessions();
		this.ticker = group.thread().ticker();
		this.deadline = Objects.requireNonNullElseGet(compute(), () -> Moment.now(this.ticker));
	}

	/**
	 * The nodes that granted, as a bit set. The upper 16 bits are votes from before a
	 * node was restarted or emptied.
	 */
	int nodes() {
		return this.nodes;
	}

	/** The nodes that know of the grant, as a bit set. */
	int voters() {
		return this.nodes & VOTERS;
	}

	boolean includes(int node) {
		return (this.nodes & 1 << node) != 0;
	}

	int with(int node) {
		return (this.nodes & ~(1 << (node + FORMER))) | (1 << node);
	}

	/** Returns the set without the vote of a node under its present session. */
	int without(int node) {
		return this.nodes & ~(1 << node);
	}

	/** The same after a node was restarted or emptied. */
	int withFormer(int node, boolean again) {
		int former = 1 << (node + FORMER);
		int others = this.nodes & ~(1 << node | former);
		return (includes(node) || (again && (this.nodes & former) != 0)) ? others | former : others;
	}

	/** Until when the leases are held unless renewed; safe to read from any thread. */
	public Moment deadline() {
		return this.deadline;
	}

	/** The number of nodes on which the session is still known to be alive. */
	public int backers() {
		int backers = 0;
		for (int bit = 0; this.nodes >> bit != 0; bit++) {
			Moment each = includes(bit) ? deadline(bit) : null;
			if (each != null && each.isAhead(this.ticker)) {
				backers++;
			}
		}
		return backers;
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
	 * Moves the deadline after a renewal. If the deadline has passed already, the renewal
	 * has no effect.
	 */
	void renew() {
		Moment later = compute();
		if (!this.deadline.isAhead(this.ticker)) {
			loseAll();
		}
		if (later != null) {
			this.deadline = later;
		}
	}

	private @Nullable Moment compute() {
		List<Moment> deadlines = new ArrayList<>();
		for (int bit = 0; this.nodes >> bit != 0; bit++) {
			Moment each = includes(bit) ? deadline(bit) : null;
			if (each != null) {
				deadlines.add(each);
			}
		}
		return this.group.deadline(deadlines);
	}

	private @Nullable Moment deadline(int bit) {
		Session session = (bit < FORMER) ? this.sessions.current(bit) : this.sessions.former(bit - FORMER);
		return (session != null) ? session.deadline() : null;
	}

	private void arm() {
		this.timer = this.group.thread().schedule(this.deadline.remainingNanos(this.ticker), this::due);
	}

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
