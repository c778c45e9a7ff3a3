package io.quorumlock.jdbc.store;

import java.sql.SQLException;

/**
 * Tells whether somebody has locked a whole table that plain locks do not need, as a
 * backup or a {@code VACUUM FULL} does. All operations of an instance share one
 * connection, so the instance waits for such a table only once. From then on, it asks
 * this class first, which does not wait. Not thread-safe.
 */
public final class TableLockDetector {

	/**
	 * Counts the locks that are only requested too, because later statements queue behind
	 * them. Unlike {@code nowait}, this query leaves no error in the server's log.
	 */
	private static final String IN_POSTGRESQL = """
			exists (select 1 from pg_locks k, pg_database d where k.relation = to_regclass('TABLE')
				and k.database = d.oid and d.datname = current_database() and k.mode in (MODES))
			""";

	private static final String BLOCKS_READS = "'AccessExclusiveLock'";

	private static final String BLOCKS_WRITES = BLOCKS_READS
			+ ", 'ExclusiveLock', 'ShareRowExclusiveLock', 'ShareLock'";

	private final SqlRunner runner;

	private final String table;

	private boolean isSuspected;

	TableLockDetector(SqlRunner runner, String table) {
		this.runner = runner;
		this.table = table;
	}

	/**
	 * Notes the failure of a statement on the table.
	 * @throws SQLException the failure, unless it is a timeout
	 */
	public void requireTimeout(SQLException failure) throws SQLException {
		if (!LockedRowTracker.isTimeout(failure)) {
			throw failure;
		}
		suspect();
	}

	/** Notes that a statement has timed out which may have used the table. */
	public void suspect() {
		this.isSuspected = true;
	}

	/** Returns whether a query would wait. Without a timeout before, this is free. */
	public boolean blocksReads() throws SQLException {
		return this.isSuspected && isLocked(false);
	}

	/** Returns whether a change would wait. Without a timeout before, this is free. */
	public boolean blocksWrites() throws SQLException {
		this.isSuspected = this.isSuspected && isLocked(true);
		return this.isSuspected;
	}

	private boolean isLocked(boolean writes) throws SQLException {
		try {
			return probe(writes);
		}
		catch (SQLException ex) {
			if (LockedRowTracker.isTimeout(ex)) {
				return true;
			}
			if (ServerIdentity.isRefusal(ex)) {
				// The caller's own statement will show what is wrong
				return false;
			}
			throw ex;
		}
	}

	private boolean probe(boolean writes) throws SQLException {
		String nothing = "1 from " + this.table + " where 1 = 0";
		return switch (this.runner.dialect) {
			case POSTGRESQL -> this.runner.isTrue(
					IN_POSTGRESQL.replace("TABLE", this.table).replace("MODES", writes ? BLOCKS_WRITES : BLOCKS_READS));
			case MARIADB -> this.runner.isTrue(nothing + (writes ? " for update" : " lock in share mode") + " nowait");
			// The 'nowait' of MySQL applies to rows only
			case MYSQL ->
				this.runner.isTrue("/*+ max_execution_time(20) */ " + nothing + (writes ? " for update" : ""));
			case H2 -> false;
		};
	}

}
