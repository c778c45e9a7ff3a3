package io.quorumlock.records.node;

import io.quorumlock.records.node.RecordStore.Clock;

/**
 * A valid incarnation marker, and a moment at which it was observed.
 *
 * @param version the version of the marker's record
 * @param nowMicros the time on which the rules decide. It differs from the clock where
 * another clock has begun the quarantine
 */
record ObservedMarker(StoredMarker marker, String version, Clock clock, long nowMicros) {

	boolean hasIncarnationOf(ObservedMarker other) {
		return this.marker.incarnation().startedAt() == other.marker.incarnation().startedAt();
	}

}
