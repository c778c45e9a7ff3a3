package io.quorumlock.node;

import java.util.Objects;

/**
 * The secret id of a session, in which an instance holds its grants on one node. Anyone
 * who knows the id can release those grants, so it is different on every node and never
 * appears in logs.
 */
public final class SessionId {

	/**
	 * The beginning of the ids of sessions that are subject to the roll call. Version 0.4
	 * uses {@code r.} for its own roll call, whose instances are not members of our
	 * membership views.
	 */
	public static final String IN_ROLL_CALL = "m.";

	private final String value;

	/**
	 * Creates an id from a string that has at least 128 random bits, and only characters
	 * that are safe in a key.
	 */
	public SessionId(String value) {
		this.value = Objects.requireNonNull(value);
	}

	/** Returns the secret value. Use it only to talk to the node. */
	public String reveal() {
		return this.value;
	}

	/**
	 * Returns whether the session is subject to the roll call. The instance of any other
	 * session counts its votes for the whole lease time, without being a member of a
	 * view.
	 */
	public boolean isInRollCall() {
		return this.value.startsWith(IN_ROLL_CALL);
	}

	@Override
	public boolean equals(Object other) {
		return other instanceof SessionId that && this.value.equals(that.value);
	}

	@Override
	public int hashCode() {
		return this.value.hashCode();
	}

	@Override
	public String toString() {
		return "session";
	}

}
