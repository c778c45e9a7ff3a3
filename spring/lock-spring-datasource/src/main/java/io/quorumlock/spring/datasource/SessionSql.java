package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.springframework.jdbc.support.JdbcUtils;

/** Runs the few statements that inspect or set up a session. */
final class SessionSql {

	private SessionSql() {
	}

	static void run(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
	}

	/** Returns the first row. A value that is null or has no row is an empty text. */
	static List<String> row(Connection connection, String sql, String... parameters) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(sql)) {
			for (int i = 0; i < parameters.length; i++) {
				statement.setString(i + 1, parameters[i]);
			}
			try (ResultSet rows = statement.executeQuery()) {
				boolean found = rows.next();
				List<String> values = new ArrayList<>();
				for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
					values.add(Objects.toString(found ? rows.getString(i) : null, ""));
				}
				return values;
			}
		}
	}

	/** Returns the first column of all rows. */
	static List<String> column(Connection connection, String sql, String parameter) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(sql)) {
			statement.setString(1, parameter);
			try (ResultSet rows = statement.executeQuery()) {
				List<String> values = new ArrayList<>();
				while (rows.next()) {
					values.add(rows.getString(1));
				}
				return values;
			}
		}
	}

	static String value(Connection connection, String sql, String... parameters) throws SQLException {
		return row(connection, sql, parameters).get(0);
	}

	static void endTransaction(Connection connection) throws SQLException {
		if (!connection.getAutoCommit()) {
			// A rollback would undo the schema that a pool has just set on PostgreSQL
			connection.commit();
		}
	}

	/** Runs a step, and closes the connection if the step fails. */
	static <T> T closingOnFailure(Connection connection, Step<T> step) throws SQLException {
		try {
			return step.run();
		}
		catch (SQLException | RuntimeException ex) {
			JdbcUtils.closeConnection(connection);
			throw ex;
		}
	}

	/**
	 * A step in setting up a connection.
	 *
	 * @param <T> the type of the result
	 */
	@FunctionalInterface
	interface Step<T> {

		T run() throws SQLException;

	}

}
