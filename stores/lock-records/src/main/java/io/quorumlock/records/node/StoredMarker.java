package io.quorumlock.records.node;

import java.util.List;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeMetadata;

/**
 * The record of the incarnation marker, which also holds the incarnation.
 *
 * @param origin the {@linkplain RecordStore.Reading#origin() origin} that the store
 * reported for the marker. It is empty until the marker has been read back
 * @param clock the name of the clock by which the incarnation began
 * @param isOpen whether an instance has seen the quarantine end, so that instances with
 * other clocks need not wait again
 */
record StoredMarker(Incarnation incarnation, NodeMetadata metadata, String origin, String clock, boolean isOpen) {

	/** Returns the marker with which an incarnation begins. */
	static StoredMarker first(Incarnation incarnation, String clock) {
		return new StoredMarker(incarnation, new NodeMetadata(0, 0, 0), "", clock, false);
	}

	static StoredMarker of(String text) {
		return RecordCodec.read(text, "the store's state",
				(in) -> new StoredMarker(
						new Incarnation(in.number(), in.number(), in.number(), QuarantineCause.of(in.string())),
						new NodeMetadata(in.number(), in.number(), 0), in.string(), in.string(), in.number() == 1));
	}

	StoredMarker with(Incarnation next, NodeMetadata nextMetadata) {
		return new StoredMarker(next, nextMetadata, this.origin, this.clock, this.isOpen);
	}

	String text() {
		return RecordCodec.join(List.of(this.incarnation.startedAt(), this.incarnation.votesFrom(),
				this.incarnation.longestLeaseMillis(), this.incarnation.cause().code(), this.metadata.guardHeldUntil(),
				this.metadata.nextGuardMillis(), this.origin, this.clock, this.isOpen ? 1 : 0));
	}

}
