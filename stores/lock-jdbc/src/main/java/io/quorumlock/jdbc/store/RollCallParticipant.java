package io.quorumlock.jdbc.store;

import io.quorumlock.node.set.RegisteredLockManager;

/**
 * An instance's part in the roll call of one database, which outlasts its connections.
 * Only direct connections to PostgreSQL take part. After any other connection, the
 * instance never takes part again.
 */
public final class RollCallParticipant {

	private final String member;

	private volatile boolean usesRollCall;

	private volatile boolean comesFromFlag;

	/**
	 * Creates the part of an instance that has not connected yet.
	 * @param usesRollCall whether the roll call is switched on
	 */
	public RollCallParticipant(RegisteredLockManager member, boolean usesRollCall) {
		this.member = InstanceRows.key(member);
		this.usesRollCall = usesRollCall;
	}

	/** Returns whether the instance takes part. Any thread may call this method. */
	public boolean usesRollCall() {
		return this.usesRollCall;
	}

	/** Notes that the instance has a connection that cannot take part. */
	void exclude() {
		this.usesRollCall = false;
	}

	/** Returns the key under which the instance registers in {@code lock_instance}. */
	String member() {
		return this.member;
	}

	/**
	 * Returns whether the instance has seen the database flagged, and has not heard since
	 * then that it has to stay unflagged.
	 */
	boolean comesFromFlag() {
		return this.comesFromFlag;
	}

	void setComesFromFlag(boolean comesFromFlag) {
		this.comesFromFlag = comesFromFlag;
	}

}
