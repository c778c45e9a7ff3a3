package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The tables in H2. The row of the node disappears when the database is closed, which
 * happens when its last connection or its process ends.
 */
class H2LeaseTables extends SqlLeaseTables {

	private long usualWaitMillis = -1;

	H2LeaseTables(Connection connection, String prefix) {
		super(connection, Dialect.H2, prefix);
	}

	@Override
	public void limitWaits(boolean limited) throws SQLException {
		if (limited) {
			this.usualWaitMillis = H2LockTimeout.replace(this.runner.connection, LockedRowTracker.WAIT_MILLIS);
		}
		else if (this.usualWaitMillis >= 0) {
			H2LockTimeout.replace(this.runner.connection, this.usualWaitMillis);
		}
	}

	/**
	 * Checks that no instance is registered, which is the case after all have shut down
	 * in order. The incarnation marker must exist too, because new tables would have lost
	 * the registrations.
	 */
	@Override
	public boolean hasOutlivedInstances() throws SQLException {
		if (!instances().hasTable("instance")) {
			return false;
		}
		try (ResultSet row = this.runner
			.prepare("select count(*) from lock_instance, lock_name where namespace <> '' and name = ''")
			.executeQuery()) {
			return row.next() && row.getInt(1) == 1;
		}
	}

}
