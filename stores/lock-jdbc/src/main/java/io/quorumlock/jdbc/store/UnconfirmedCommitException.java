package io.quorumlock.jdbc.store;

import java.io.Serial;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;

/**
 * Thrown if values were saved, but a synchronous standby server has not confirmed them in
 * time. A failover may lose them.
 */
public final class UnconfirmedCommitException extends SQLException {

	@Serial
	private static final long serialVersionUID = 1L;

	private UnconfirmedCommitException(SQLWarning cause) {
		super("the synchronous standby has not confirmed the save in time, so the value may not be saved, or a "
				+ "failover may lose it. Restore the standby soon, because this instance otherwise loses its "
				+ "locks", cause);
	}

	/**
	 * PostgreSQL reports a commit whose wait was cancelled as a success, with a warning.
	 */
	static void throwIfWarned(Statement statement) throws SQLException {
		for (SQLWarning each = statement.getWarnings(); each != null; each = each.getNextWarning()) {
			if ("SyncRepWaitForLSN".equals(PostgresDriver.routineOf(each))) {
				throw new UnconfirmedCommitException(each);
			}
		}
	}

}
