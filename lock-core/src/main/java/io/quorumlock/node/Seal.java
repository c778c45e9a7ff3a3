package io.quorumlock.node;

/**
 * Whether an {@link Incarnation} is reserved for instances that take part in the roll
 * call. Other instances take locks without telling anybody, so a roll is complete only
 * while they are kept out.
 * <p>
 * A store keeps the seal as a change of its {@link Mark}, which older versions take for a
 * loss of data. A connection that does not take part treats it in the same way. Either
 * therefore begins a new incarnation, and waits for a whole quarantine. During that time,
 * all rolls that lack the instance run out.
 */
public enum Seal {

	/** Any instance may use the node. Every incarnation begins in this state. */
	NONE,

	/** Only instances that take part in the roll call may use the node. */
	SEALED,

	/**
	 * The node is sealed, and a roll call has ended its quarantine early. The lift is
	 * part of the seal, so an instance that does not take part never profits from it.
	 */
	LIFTED,

	/**
	 * Version 0.4 has sealed the node for its own roll call. The present version uses
	 * such a node, but its rolls are not good. It leaves the seal in place, because
	 * version 0.3 could otherwise come in unnoticed.
	 */
	FORMERLY_SEALED,

	/** Version 0.4 has sealed the node, and has ended its quarantine early. */
	FORMERLY_LIFTED;

	/** Returns whether version 0.4 has set the seal. */
	public boolean isFormer() {
		return this == FORMERLY_SEALED || this == FORMERLY_LIFTED;
	}

	/** Returns whether the seal keeps all released versions out. */
	public boolean isPresent() {
		return this == SEALED || this == LIFTED;
	}

	/** Returns whether a roll call has ended the quarantine early. */
	public boolean isLifted() {
		return this == LIFTED || this == FORMERLY_LIFTED;
	}

}
