package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

import javax.sql.DataSource;

/** Opens, tests and aborts the connections of a node, so that no call waits forever. */
final class ConnectionOpener {

	private ConnectionOpener() {
	}

	/** Opens a connection in auto-commit mode. */
	static Connection open(DataSource dataSource, Duration readTimeout) throws SQLException {
		return ConnectionAttempt.start("lock-connect", () -> prepare(dataSource.getConnection(), readTimeout))
			.await(readTimeout);
	}

	/** Tests a connection, and waits as long as for any other answer. */
	static boolean isValid(Connection connection, Duration readTimeout) throws SQLException {
		return connection.isValid((int) Math.max(1, readTimeout.toSeconds()));
	}

	/** Ends a connection, even during a statement. */
	static void abort(Connection connection) {
		try {
			connection.abort(Runnable::run);
		}
		catch (SQLException ex) {
			// The connection was already lost
		}
	}

	private static Connection prepare(Connection opened, Duration readTimeout) throws SQLException {
		try {
			Connection connection = DriverBackedConnection.ifNeeded(opened);
			connection.setNetworkTimeout(Runnable::run, (int) readTimeout.toMillis());
			if (!connection.getAutoCommit()) {
				connection.setAutoCommit(true);
			}
			return connection;
		}
		catch (SQLException | RuntimeException ex) {
			opened.close();
			throw ex;
		}
	}

}
