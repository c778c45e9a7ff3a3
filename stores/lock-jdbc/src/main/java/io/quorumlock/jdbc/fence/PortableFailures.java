package io.quorumlock.jdbc.fence;

import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;

/**
 * Translates the failures of the {@link PortableFence}, for which each product has its
 * own states and codes, into those that the rest of the fence understands.
 */
final class PortableFailures {

	/** The SQL state for a deadlock or a failure to serialize. */
	static final String CONFLICT = "40001";

	private static final String DERBY_LOCK_TIMEOUT = "40XL1";

	private static final int ORACLE_DEADLOCK = 60;

	private static final int ORACLE_NO_QUOTA = 1950;

	private static final int ORACLE_CANNOT_SERIALIZE = 8177;

	private static final int SQL_SERVER_UNKNOWN_COLUMN = 207;

	private static final int SQL_SERVER_UNKNOWN_TABLE = 208;

	private static final int SQL_SERVER_DENIED = 229;

	private static final int SQL_SERVER_DEADLOCK = 1205;

	private static final int SQL_SERVER_LOCK_TIMEOUT = 1222;

	private static final int SQL_SERVER_SNAPSHOT_CONFLICT = 3960;

	private PortableFailures() {
	}

	/** Returns the exception to throw for a failed statement on the given table. */
	static SQLException translate(SQLException failure, PortableVendor vendor, String table) {
		if (vendor == PortableVendor.SQLSERVER) {
			return ofSqlServer(failure, table);
		}
		String state = String.valueOf(failure.getSQLState());
		if (state.equals(DERBY_LOCK_TIMEOUT)) {
			return timeout(failure);
		}
		if (vendor == PortableVendor.ORACLE && failure.getErrorCode() == ORACLE_DEADLOCK) {
			return conflict(failure);
		}
		if (vendor == PortableVendor.ORACLE && failure.getErrorCode() == ORACLE_NO_QUOTA) {
			return new SQLException("The owner of the table " + table + " may not use space in its tablespace. Give "
					+ "the owner a quota with 'alter user <owner> quota 100M on <tablespace>'", state, failure);
		}
		// This class of states covers a missing table, column or privilege
		return state.startsWith("42") ? new UnreachableFenceException(table, vendor, failure) : failure;
	}

	/**
	 * The states of this driver say little, and depend on its option {@code xopenStates}.
	 */
	private static SQLException ofSqlServer(SQLException failure, String table) {
		return switch (failure.getErrorCode()) {
			case SQL_SERVER_DEADLOCK, SQL_SERVER_SNAPSHOT_CONFLICT -> conflict(failure);
			case SQL_SERVER_LOCK_TIMEOUT -> timeout(failure);
			case SQL_SERVER_UNKNOWN_COLUMN, SQL_SERVER_UNKNOWN_TABLE, SQL_SERVER_DENIED ->
				new UnreachableFenceException(table, PortableVendor.SQLSERVER, failure);
			default -> failure;
		};
	}

	private static SQLException timeout(SQLException failure) {
		return new SQLTimeoutException(failure.getMessage(), failure.getSQLState(), failure);
	}

	/**
	 * Leaves the code out, because SQL Server's for a deadlock is MySQL's for a timeout.
	 */
	private static SQLException conflict(SQLException failure) {
		return new SQLTransactionRollbackException(failure.getMessage(), CONFLICT, failure);
	}

	/** Returns whether a statement has lost against a concurrent transaction. */
	static boolean isConflict(SQLException failure) {
		return CONFLICT.equals(failure.getSQLState()) || failure.getErrorCode() == ORACLE_CANNOT_SERIALIZE;
	}

}
