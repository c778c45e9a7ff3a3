package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.SQLException;

import org.postgresql.PGConnection;

/**
 * Recognizes CockroachDB, which reports itself as PostgreSQL. It sends its own version as
 * a parameter when a connection is opened, so the answer costs no round trip.
 */
final class CockroachDetector {

	static final String PRODUCT = "CockroachDB";

	private static final boolean HAS_DRIVER = hasDriver();

	private CockroachDetector() {
	}

	/** Returns {@code false} as well if a wrapper hides the driver of PostgreSQL. */
	static boolean matches(Connection connection) {
		try {
			return HAS_DRIVER && connection.isWrapperFor(PGConnection.class)
					&& connection.unwrap(PGConnection.class).getParameterStatus("crdb_version") != null;
		}
		catch (SQLException | RuntimeException | LinkageError ex) {
			return false;
		}
	}

	private static boolean hasDriver() {
		try {
			Class.forName("org.postgresql.PGConnection", false, CockroachDetector.class.getClassLoader());
			return true;
		}
		catch (ClassNotFoundException | LinkageError ex) {
			return false;
		}
	}

}
