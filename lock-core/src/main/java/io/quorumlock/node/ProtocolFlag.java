package io.quorumlock.node;

/**
 * The protocol flag, which says whether an {@link Incarnation} is reserved for instances
 * that take part in the roll call. Other instances take locks without telling anybody, so
 * a membership view is complete only while they are kept out.
 * <p>
 * A store keeps the flag as a change of its {@link IncarnationMarker}, which older
 * versions take for a loss of data. A connection that does not take part treats it in the
 * same way. Either therefore begins a new incarnation, and waits for a whole quarantine.
 * During that time, all views that lack the instance run out.
 */
public enum ProtocolFlag {

	/** Any instance may use the node. Every incarnation begins in this state. */
	NONE,

	/** Only instances that take part in the roll call may use the node. */
	SET,

	/**
	 * The node is flagged, and a roll call has ended its quarantine early. The early end
	 * is part of the flag, so an instance that does not take part never profits from it.
	 */
	ENDED_EARLY,

	/**
	 * Version 0.4 has flagged the node for its own roll call. The present version uses
	 * such a node, but its views are not good. It leaves the flag in place, because
	 * version 0.3 could otherwise come in unnoticed.
	 */
	LEGACY_SET,

	/** Version 0.4 has flagged the node, and has ended its quarantine early. */
	LEGACY_ENDED_EARLY;

	/** Returns whether version 0.4 has set the flag. */
	public boolean isLegacy() {
		return this == LEGACY_SET || this == LEGACY_ENDED_EARLY;
	}

	/** Returns whether the flag keeps all released versions out. */
	public boolean isPresent() {
		return this == SET || this == ENDED_EARLY;
	}

	/** Returns whether a roll call has ended the quarantine early. */
	public boolean hasEndedEarly() {
		return this == ENDED_EARLY || this == LEGACY_ENDED_EARLY;
	}

}
