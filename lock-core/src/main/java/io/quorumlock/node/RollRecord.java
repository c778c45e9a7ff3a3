package io.quorumlock.node;

/**
 * What a node stores about its one roll. In a quarantine, this is the newest roll that an
 * instance has reported. All times are milliseconds of the node's clock.
 *
 * @param incarnation the incarnation of the node in which the record counts
 * @param calledAt when the first beat of that incarnation arrived
 * @param takers how many members have taken or reported the roll
 * @param goodUntil until when a member may consider the roll good, or zero if none does
 * @param recountAt when the first of the entries may expire
 */
public record RollRecord(long incarnation, long calledAt, Roll roll, State state, int takers, long goodUntil,
		long recountAt) {

	/** Returns the record with which an incarnation begins. */
	static RollRecord first(long incarnation, long nowMillis) {
		return new RollRecord(incarnation, nowMillis, Roll.NONE, State.GIVEN_UP, 0, 0, 0);
	}

	/** Returns the record of another roll, which nobody has taken yet. */
	RollRecord replacedBy(Roll next, State nextState, long firstExpiry) {
		return new RollRecord(this.incarnation, this.calledAt, next, nextState, 0, 0, firstExpiry);
	}

	RollRecord with(State next) {
		return new RollRecord(this.incarnation, this.calledAt, this.roll, next, this.takers, this.goodUntil,
				this.recountAt);
	}

	RollRecord outdated() {
		return (this.state == State.CURRENT) ? with(State.OUTDATED) : this;
	}

	RollRecord takenBy(int members, long until) {
		return new RollRecord(this.incarnation, this.calledAt, this.roll, this.state, members, until, this.recountAt);
	}

	RollRecord countedUntil(long firstExpiry) {
		return new RollRecord(this.incarnation, this.calledAt, this.roll, this.state, this.takers, this.goodUntil,
				firstExpiry);
	}

	/** Whether the roll still stands for the instances that use the node. */
	public enum State {

		/** The members are exactly the instances that have an entry. */
		CURRENT,

		/** An entry has been created or removed since the roll began. */
		OUTDATED,

		/** A member has promised not to report the roll after a later loss. */
		GIVEN_UP

	}

}
