package io.quorumlock.records;

import java.util.List;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeNotes;

/**
 * The record of the mark, which also holds the incarnation.
 *
 * @param origin the {@linkplain RecordStore.Reading#origin() origin} that the store
 * reported for the mark. It is empty until the mark has been read back
 * @param clock the name of the clock by which the incarnation began
 * @param isOpen whether an instance has seen the quarantine end, so that instances with
 * other clocks need not wait again
 */
record StoredMark(Incarnation incarnation, NodeNotes notes, String origin, String clock, boolean isOpen) {

	/** Returns the mark with which an incarnation begins. */
	static StoredMark first(Incarnation incarnation, String clock) {
		return new StoredMark(incarnation, new NodeNotes(0, 0, 0), "", clock, false);
	}

	static StoredMark of(String text) {
		return Fields.read(text, "the store's state",
				(in) -> new StoredMark(
						new Incarnation(in.number(), in.number(), in.number(), QuarantineCause.of(in.string())),
						new NodeNotes(in.number(), in.number(), 0), in.string(), in.string(), in.number() == 1));
	}

	StoredMark with(Incarnation next, NodeNotes nextNotes) {
		return new StoredMark(next, nextNotes, this.origin, this.clock, this.isOpen);
	}

	String text() {
		return Fields.join(List.of(this.incarnation.startedAt(), this.incarnation.votesFrom(),
				this.incarnation.longestLeaseMillis(), this.incarnation.cause().code(), this.notes.guardHeldUntil(),
				this.notes.nextGuardMillis(), this.origin, this.clock, this.isOpen ? 1 : 0));
	}

}
