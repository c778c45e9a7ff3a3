package io.quorumlock.node;

import java.util.Objects;

/**
 * The secret id of a session, under which an instance holds grants on one node. Anyone
 * who knows it can release them, so it differs on every node and never appears in logs.
 */
public final class SessionId {

	private final String value;

	/** Takes at least 128 random bits, as characters that are safe in a key. */
	public SessionId(String value) {
		this.value = Objects.requireNonNull(value);
	}

	/** The secret itself, for the wire only. */
	public String reveal() {
		return this.value;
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
