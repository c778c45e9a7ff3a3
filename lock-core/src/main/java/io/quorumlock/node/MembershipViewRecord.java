package io.quorumlock.node;

/**
 * What a node stores about its one membership view. In a quarantine, this is the newest
 * view that an instance has reported. All times are milliseconds of the node's clock.
 *
 * @param incarnation the incarnation of the node in which the record counts
 * @param calledAt when the first heartbeat of that incarnation arrived
 * @param takers how many members have taken or reported the view
 * @param goodUntil until when a member may consider the view good, or zero if none does
 * @param recountAt when the first of the entries may expire
 */
public record MembershipViewRecord(long incarnation, long calledAt, MembershipView view, State state, int takers,
		long goodUntil, long recountAt) {

	/** Returns the record with which an incarnation begins. */
	static MembershipViewRecord first(long incarnation, long nowMillis) {
		return new MembershipViewRecord(incarnation, nowMillis, MembershipView.NONE, State.GIVEN_UP, 0, 0, 0);
	}

	/** Returns the record of another view, which nobody has taken yet. */
	MembershipViewRecord replacedBy(MembershipView next, State nextState, long firstExpiry) {
		return new MembershipViewRecord(this.incarnation, this.calledAt, next, nextState, 0, 0, firstExpiry);
	}

	MembershipViewRecord with(State next) {
		return new MembershipViewRecord(this.incarnation, this.calledAt, this.view, next, this.takers, this.goodUntil,
				this.recountAt);
	}

	MembershipViewRecord outdated() {
		return (this.state == State.CURRENT) ? with(State.OUTDATED) : this;
	}

	MembershipViewRecord takenBy(int members, long until) {
		return new MembershipViewRecord(this.incarnation, this.calledAt, this.view, this.state, members, until,
				this.recountAt);
	}

	MembershipViewRecord countedUntil(long firstExpiry) {
		return new MembershipViewRecord(this.incarnation, this.calledAt, this.view, this.state, this.takers,
				this.goodUntil, firstExpiry);
	}

	/** Whether the view still stands for the instances that use the node. */
	public enum State {

		/** The members are exactly the instances that have an entry. */
		CURRENT,

		/** An entry has been created or removed since the view began. */
		OUTDATED,

		/** A member has promised not to report the view after a later loss. */
		GIVEN_UP

	}

}
