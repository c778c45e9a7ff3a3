package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * Limits the wait for a row on H2, until it is closed. A query timeout does not end that
 * wait, and would replace the timeout of all later statements of the connection. H2's own
 * limit is usually short enough, and is then left alone.
 */
public final class H2LockTimeout implements AutoCloseable {

	private final Connection connection;

	/** The milliseconds to restore, or 0 if nothing was changed. */
	private long former;

	public H2LockTimeout(Connection connection) {
		this.connection = connection;
	}

	public void lowerTo(int seconds) throws SQLException {
		long present = get(this.connection);
		if (present > seconds * 1000L) {
			this.former = present;
			set(this.connection, seconds * 1000L);
		}
	}

	@Override
	public void close() throws SQLException {
		if (this.former == 0) {
			return;
		}
		try {
			set(this.connection, this.former);
		}
		catch (SQLException | RuntimeException | Error ex) {
			// Once more, because neither a rollback nor the pool restores this setting
			set(this.connection, this.former);
			throw ex;
		}
	}

	/** Sets how long a connection waits for a lock, and returns the former value. */
	static long replace(Connection connection, long millis) throws SQLException {
		long former = get(connection);
		set(connection, millis);
		return former;
	}

	private static long get(Connection connection) throws SQLException {
		return PlainSql.queryRow(connection, "select lock_timeout()", (row) -> row.getLong(1));
	}

	private static void set(Connection connection, long millis) throws SQLException {
		PlainSql.execute(connection, "set lock_timeout " + millis);
	}

}
