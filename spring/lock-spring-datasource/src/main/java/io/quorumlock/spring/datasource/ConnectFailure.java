package io.quorumlock.spring.datasource;

import java.sql.SQLException;
import java.util.Set;

/** Why a connection could not be opened, as far as it matters for trying again. */
enum ConnectFailure {

	/** The database is starting or shutting down. */
	RESTARTING,

	/** The server has not answered in time, or the connection was lost. */
	UNREACHABLE,

	/** The server has too many connections, or lacks another resource. */
	FULL,

	/** Anything that waiting does not cure, such as a wrong password. */
	LASTING;

	/**
	 * The codes of MySQL and MariaDB for a server that is not ready, is shutting down,
	 * has killed the connection, is in offline mode, or is not available.
	 */
	private static final Set<Integer> MYSQL_RESTARTING = Set.of(1047, 1053, 1927, 3032, 3168);

	/** The codes of MySQL and MariaDB for too many connections. */
	private static final Set<Integer> MYSQL_FULL = Set.of(1040, 1203, 1226);

	/** The states of H2 for a database that is closed or closing. */
	private static final Set<String> H2_RESTARTING = Set.of("90098", "90121");

	private static final String H2_BROKEN = "90067";

	/**
	 * Classifies a failure. Its causes count too, because pools wrap what drivers throw.
	 */
	static ConnectFailure of(Throwable failure) {
		if (failure instanceof SQLException sql) {
			String state = String.valueOf(sql.getSQLState());
			if (state.startsWith("57P") || MYSQL_RESTARTING.contains(sql.getErrorCode())
					|| H2_RESTARTING.contains(state)) {
				return RESTARTING;
			}
			if (state.startsWith("53") || MYSQL_FULL.contains(sql.getErrorCode())) {
				return FULL;
			}
			// With 08004, the server was reached and has rejected the connection
			if (state.matches("(?!08004)(08|57).*") || state.equals(H2_BROKEN)) {
				return UNREACHABLE;
			}
		}
		return (failure.getCause() != null) ? of(failure.getCause()) : LASTING;
	}

}
