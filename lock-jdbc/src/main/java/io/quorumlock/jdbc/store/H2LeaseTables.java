package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * The tables of H2. Its row of the node is gone once the database was closed, which
 * happens when its last connection ends, or its process.
 */
class H2LeaseTables extends SqlLeaseTables {

	private int usualWaitMillis = -1;

	H2LeaseTables(Connection connection, String prefix) {
		super(connection, Dialect.H2, prefix);
	}

	@Override
	public void limitWaits(boolean limited) throws SQLException {
		if (limited) {
			this.usualWaitMillis = setLockTimeout(this.connection, LockedRows.WAIT_MILLIS);
		}
		else if (this.usualWaitMillis >= 0) {
			setLockTimeout(this.connection, this.usualWaitMillis);
		}
	}

	/** Sets how long a connection waits for a lock, and returns the former value. */
	static int setLockTimeout(Connection connection, int millis) throws SQLException {
		try (Statement statement = connection.createStatement();
				ResultSet row = statement.executeQuery("select lock_timeout()")) {
			row.next();
			int former = row.getInt(1);
			statement.execute("set lock_timeout " + millis);
			return former;
		}
	}

	/**
	 * An instance that has ended as it should has removed its row. If the tables are new,
	 * the rows of others may be gone.
	 */
	@Override
	public boolean hasOutlivedInstances() throws SQLException {
		try (ResultSet row = prepare(
				"select count(*) from lock_instance, lock_name where namespace <> '' and name = ''")
			.executeQuery()) {
			return row.next() && row.getInt(1) == 1;
		}
		catch (SQLException ex) {
			if (Schema.isMissing(ex)) {
				return false;
			}
			throw ex;
		}
	}

}
