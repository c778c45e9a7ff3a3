package io.quorumlock.jdbc.store;

import java.io.Serial;
import java.sql.SQLException;

/**
 * Thrown if new incarnation markers look like a copy as soon as they are written. Each
 * operation would otherwise begin yet another incarnation.
 */
public final class UnstableMarkerException extends SQLException {

	/** The message of each such exception. */
	public static final String REASON = "the tables for locks do not show what this connection has just written, as "
			+ "with a trigger, or with a savepoint before each statement ('autosave'). Remove the trigger, or set "
			+ "'lock.jdbc.url' to a plain connection and 'lock.fence-transactions' to true";

	@Serial
	private static final long serialVersionUID = 1L;

	UnstableMarkerException() {
		super(REASON);
	}

}
