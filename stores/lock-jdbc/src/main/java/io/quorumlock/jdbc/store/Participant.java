package io.quorumlock.jdbc.store;

import io.quorumlock.node.set.Member;

/**
 * An instance's part in the roll call of one database, which outlasts its connections.
 * Only direct connections to PostgreSQL take part. After any other connection, the
 * instance never takes part again.
 */
public final class Participant {

	private final String member;

	private volatile boolean callsRoll;

	private volatile boolean comesFromSeal;

	/**
	 * Creates the part of an instance that has not connected yet.
	 * @param callsRoll whether the roll call is switched on
	 */
	public Participant(Member member, boolean callsRoll) {
		this.member = Instances.key(member);
		this.callsRoll = callsRoll;
	}

	/** Returns whether the instance takes part. Any thread may call this method. */
	public boolean callsRoll() {
		return this.callsRoll;
	}

	/** Notes that the instance has a connection that cannot take part. */
	void exclude() {
		this.callsRoll = false;
	}

	/** Returns the key under which the instance registers in {@code lock_instance}. */
	String member() {
		return this.member;
	}

	/**
	 * Returns whether the instance has seen the database sealed, and has not heard since
	 * then that it has to stay unsealed.
	 */
	boolean comesFromSeal() {
		return this.comesFromSeal;
	}

	void setComesFromSeal(boolean comesFromSeal) {
		this.comesFromSeal = comesFromSeal;
	}

}
