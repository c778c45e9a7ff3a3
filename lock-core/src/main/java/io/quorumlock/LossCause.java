package io.quorumlock;

/**
 * The reason why a lease was lost.
 */
public enum LossCause {

	/** The store did not confirm a renewal in time, for example because it was down. */
	NOT_RENEWED("could not be renewed in the store in time"),

	/**
	 * This process was paused, or its clock was set forward, until it was too late to
	 * renew the lease. A long garbage collection can cause such a pause.
	 */
	HELD_UP("expired while this process was paused"),

	/**
	 * The store no longer knows the lease, for example because the store was restarted or
	 * the lease has expired there. With several nodes, the nodes that still know the
	 * lease are fewer than a quorum.
	 */
	FORGOTTEN("is no longer known to the store"),

	/** The lease has exceeded its maximum hold time. */
	HELD_TOO_LONG("was held longer than its max-hold allows"),

	/** An operator has forced the release of the lock. */
	FORCED("was taken away by an operator");

	private final String phrase;

	LossCause(String phrase) {
		this.phrase = phrase;
	}

	/**
	 * Returns a description of the cause for messages. This method is internal and may
	 * change in any version.
	 * @return a phrase that continues "The lease", such as "was taken away by an
	 * operator"
	 * @hidden
	 */
	public String phrase() {
		return this.phrase;
	}

	/**
	 * Returns a description of the cause for messages, with details in parentheses. This
	 * method is internal and may change in any version.
	 * @param detail further information, or an empty string
	 * @return a phrase that continues "The lease"
	 * @hidden
	 */
	public String phrase(String detail) {
		return detail.isEmpty() ? this.phrase : this.phrase + " (" + detail + ")";
	}

}
