package io.quorumlock.portable.table;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

import io.quorumlock.store.LockStoreException;

/**
 * Sorts the failures of a driver by their SQL states, and by their codes where a driver
 * has no standard state for them. It never passes on the message of a driver, which may
 * contain a password.
 */
final class SqlFailures {

	/** SQLite has no states, and reports a violated constraint with this code. */
	private static final int SQLITE_CONSTRAINT = 19;

	/** The code of Firebird for a row that has gone while a statement used it. */
	private static final int FIREBIRD_NO_RECORD = 335544348;

	/** The code of Firebird for errors that have only a message. */
	private static final int FIREBIRD_OTHER = 335544382;

	private static final int ORACLE_DEADLOCK = 60;

	private static final int ORACLE_LOGIN = 1017;

	private static final int ORACLE_NO_QUOTA = 1950;

	private static final int ORACLE_READ_ONLY = 16000;

	private static final Set<Integer> SQL_SERVER_LOGIN = Set.of(18456);

	private static final Set<Integer> SQL_SERVER_READ_ONLY = Set.of(3906);

	/** A replica is not ready, a lock was not granted in time, or Azure is busy. */
	private static final Set<Integer> SQL_SERVER_UNAVAILABLE = Set.of(976, 978, 983, 1222, 40197, 40501, 40613);

	/** Exceptions may form a cycle. */
	private static final int MAX_CHAIN = 300;

	private SqlFailures() {
	}

	/**
	 * Returns whether the database has undone the statement because of a conflict. Other
	 * states of class 40, such as 40003, leave its outcome open.
	 */
	static boolean isRolledBack(SQLException failure) {
		return any(failure, (each) -> state(each).equals("40001") || state(each).equals("40P01") || isErased(each)
				|| isOracle(each, ORACLE_DEADLOCK));
	}

	/** Firebird 3 has no state for a conflict with a concurrent deletion. */
	private static boolean isErased(SQLException failure) {
		return failure.getErrorCode() == FIREBIRD_NO_RECORD || (failure.getErrorCode() == FIREBIRD_OTHER
				&& String.valueOf(failure.getMessage()).contains("erased record"));
	}

	/**
	 * Returns whether a constraint has refused the statement, such as the primary key.
	 */
	static boolean isViolation(SQLException failure) {
		return any(failure,
				(each) -> each instanceof SQLIntegrityConstraintViolationException || state(each).startsWith("23")
						|| (each.getSQLState() == null && each.getErrorCode() == SQLITE_CONSTRAINT));
	}

	/** Returns whether the connection was lost, or could not be made. */
	static boolean isDisconnect(SQLException failure) {
		return any(failure, (each) -> each instanceof SQLRecoverableException
				|| each instanceof SQLNonTransientConnectionException || state(each).matches("(08|57P).*"));
	}

	/**
	 * Returns whether the failure says nothing about the table or the statement: the
	 * server is busy, read-only, out of resources, or going down.
	 */
	static boolean mayPass(SQLException failure) {
		return isDisconnect(failure) || any(failure,
				(each) -> each instanceof SQLTransientException || state(each).matches("(40|53|55|57|58|HYT).*")
						|| isReadOnly(each) || isSqlServer(each, SQL_SERVER_UNAVAILABLE));
	}

	/** Returns whether the owner of the table may not use space in its tablespace. */
	static boolean lacksQuota(SQLException failure) {
		return any(failure, (each) -> isOracle(each, ORACLE_NO_QUOTA));
	}

	/** Explains a failure about which the caller knows nothing more. */
	static LockStoreException explain(SQLException failure) {
		if (any(failure, SqlFailures::isRefusedLogin)) {
			return LockStoreException.refusal(
					"the database has refused the login " + codes(failure) + "; correct the user name and the password",
					failure);
		}
		if (lacksQuota(failure)) {
			return LockStoreException.refusal("the owner of the table may not use space in its tablespace "
					+ codes(failure) + "; run 'alter user <owner> quota 100M on <tablespace>'", failure);
		}
		if (isDisconnect(failure)) {
			return LockStoreException.outage("there is no connection to the database " + codes(failure), failure);
		}
		if (any(failure, SqlFailures::isReadOnly)) {
			return LockStoreException
				.outage("the database is read-only " + codes(failure) + "; connect to the primary server", failure);
		}
		return LockStoreException.outage(
				"the database has reported an error " + codes(failure) + ", which its manual and its log explain",
				failure);
	}

	private static boolean isRefusedLogin(SQLException failure) {
		return state(failure).startsWith("28") || isOracle(failure, ORACLE_LOGIN)
				|| isSqlServer(failure, SQL_SERVER_LOGIN);
	}

	private static boolean isReadOnly(SQLException failure) {
		return state(failure).startsWith("25") || isOracle(failure, ORACLE_READ_ONLY)
				|| isSqlServer(failure, SQL_SERVER_READ_ONLY);
	}

	private static boolean isOracle(SQLException failure, int code) {
		return failure.getErrorCode() == code && String.valueOf(failure.getMessage()).contains("ORA-");
	}

	/** The driver of SQL Server gives most errors a state that begins with S0. */
	private static boolean isSqlServer(SQLException failure, Set<Integer> codes) {
		return state(failure).startsWith("S0") && codes.contains(failure.getErrorCode());
	}

	/** Returns the state and the code of a failure, in parentheses. */
	static String codes(SQLException failure) {
		// Some drivers wrap the failure of a batch
		SQLException shown = Objects
			.requireNonNullElse((failure instanceof BatchUpdateException) ? failure.getNextException() : null, failure);
		return "(SQL state " + Objects.toString(shown.getSQLState(), "unknown") + ", error code " + shown.getErrorCode()
				+ ")";
	}

	private static boolean any(SQLException failure, Predicate<SQLException> condition) {
		int seen = 0;
		for (Throwable each : failure) {
			if (each instanceof SQLException sql && condition.test(sql)) {
				return true;
			}
			if (++seen == MAX_CHAIN) {
				break;
			}
		}
		return false;
	}

	private static String state(SQLException failure) {
		return Objects.toString(failure.getSQLState(), "");
	}

}
