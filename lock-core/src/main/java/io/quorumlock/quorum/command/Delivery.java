package io.quorumlock.quorum.command;

/** What has become of a command for another instance. */
public enum Delivery {

	/** The command waits in the mailbox, which the addressee reads regularly. */
	SAVED,

	/** The store has published the command as a message. */
	SENT,

	/** The store has not answered, so the command may or may not arrive. */
	UNCONFIRMED,

	/** The command was not sent, because the store is unavailable. */
	UNAVAILABLE,

	/** The command was not sent, because the addressee does not accept its kind. */
	NOT_ACCEPTED,

	/** The command was not sent, because it could not have reached the addressee. */
	UNREACHABLE;

	/** Returns whether the command is certain to have no effect. */
	public boolean isRefusal() {
		return this == UNAVAILABLE || this == NOT_ACCEPTED || this == UNREACHABLE;
	}

}
