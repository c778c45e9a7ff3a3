package io.quorumlock;

import java.util.Locale;

/**
 * The reason why a node (one server of the store) is quarantined. A node that may have
 * lost data no longer knows which locks are held. It therefore grants no new locks until
 * the longest lease time has passed.
 *
 * @since 0.3.0
 */
public enum QuarantineCause {

	/**
	 * The node is used for the first time, or it does not know yet how long leases last.
	 */
	NEW("is new"),

	/**
	 * The server was restarted or replaced, and may have lost some or all of its data.
	 */
	RESTARTED("was restarted or replaced"),

	/** All or part of the lock data was deleted. */
	EMPTIED("was emptied"),

	/**
	 * The server used to be a replica, so it lacks the writes that were not replicated in
	 * time.
	 */
	REPLICA("was a replica"),

	/** The data was restored from a backup, copied from another server, or rewritten. */
	RESTORED("has restored or rebuilt tables"),

	/** The server's clock was ahead, and has been set back. */
	CLOCK_SET("had its clock set back");

	private final String phrase;

	QuarantineCause(String phrase) {
		this.phrase = phrase;
	}

	/**
	 * Returns a description of the cause for messages. This method is internal and may
	 * change in any version.
	 * @return a phrase that follows the name of the node, such as "was emptied"
	 * @hidden
	 */
	public String phrase() {
		return this.phrase;
	}

	/**
	 * Returns the code by which metric tags and the store refer to this cause. This
	 * method is internal and may change in any version.
	 * @return the name of the constant in lower case
	 * @hidden
	 */
	public String code() {
		return name().toLowerCase(Locale.ROOT);
	}

	/**
	 * Returns the cause that has the given code. This method is internal and may change
	 * in any version.
	 * @param code the code, which may come from a later version of the library
	 * @return the cause, or {@link #RESTARTED} if the code is unknown
	 * @hidden
	 */
	public static QuarantineCause of(String code) {
		for (QuarantineCause cause : values()) {
			if (cause.code().equals(code)) {
				return cause;
			}
		}
		return RESTARTED;
	}

}
