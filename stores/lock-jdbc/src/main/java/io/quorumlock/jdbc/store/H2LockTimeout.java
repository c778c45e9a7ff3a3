package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Limits the wait for a row on H2, until it is closed. A query timeout does not end that
 * wait, and would replace the timeout of all later statements of the connection. H2's own
 * limit is usually short enough, and is then left alone.
 */
final class H2LockTimeout implements AutoCloseable {

	private final Connection connection;

	/** The milliseconds to restore, or 0 if nothing was changed. */
	private long former;

	H2LockTimeout(Connection connection) {
		this.connection = connection;
	}

	void lowerTo(int seconds) throws SQLException {
		long present;
		try (Statement statement = this.connection.createStatement();
				ResultSet row = statement.executeQuery("select lock_timeout()")) {
			row.next();
			present = row.getLong(1);
		}
		if (present > seconds * 1000L) {
			this.former = present;
			set(seconds * 1000L);
		}
	}

	@Override
	public void close() throws SQLException {
		if (this.former == 0) {
			return;
		}
		try {
			set(this.former);
		}
		catch (SQLException | RuntimeException | Error ex) {
			// Once more, because neither a rollback nor the pool restores this setting
			set(this.former);
			throw ex;
		}
	}

	private void set(long millis) throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			statement.execute("set lock_timeout " + millis);
		}
	}

}
