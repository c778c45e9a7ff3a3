package io.quorumlock.jdbc.store;

import java.io.Serial;
import java.sql.SQLException;

/** Thrown instead of writing into tables that lack their primary keys. */
public final class MissingKeysException extends SQLException {

	/** The SQL state with which PostgreSQL refuses an upsert on such a table. */
	public static final String STATE = "42P10";

	public static final String REASON = "the tables for locks lack their primary keys. If a dump is being restored, "
			+ "locks return by themselves when the restore has ended. Otherwise, run the statements that this "
			+ "instance writes to its log";

	@Serial
	private static final long serialVersionUID = 1L;

	public MissingKeysException() {
		super(REASON, STATE);
	}

}
