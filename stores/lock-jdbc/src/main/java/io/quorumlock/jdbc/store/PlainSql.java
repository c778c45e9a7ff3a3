package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * The recurring steps of JDBC. Unlike a {@code SqlRunner}, it sends a statement as it is,
 * without applying the table prefix, and keeps nothing open.
 */
public final class PlainSql {

	/** The first characters of the SQL states for a row that breaks a constraint. */
	private static final String CONSTRAINT = "23";

	private PlainSql() {
	}

	public static void execute(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
	}

	/** Runs a query that always has one row. */
	public static <T> T queryRow(Connection connection, String sql, RowMapper<T> mapper) throws SQLException {
		try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(sql)) {
			row.next();
			return mapper.read(row);
		}
	}

	public static void bind(PreparedStatement statement, List<?> values) throws SQLException {
		for (int i = 0; i < values.size(); i++) {
			statement.setObject(i + 1, values.get(i));
		}
	}

	/** Reads all rows of a result into a new list, and closes the result. */
	public static <T> List<T> readAll(ResultSet rows, RowMapper<T> mapper) throws SQLException {
		try (rows) {
			List<T> found = new ArrayList<>();
			while (rows.next()) {
				found.add(mapper.read(rows));
			}
			return found;
		}
	}

	/** Returns a list of parameters in parentheses, such as {@code (?, ?)}. */
	public static String placeholders(int count) {
		return "(?" + ", ?".repeat(count - 1) + ")";
	}

	/** Returns whether a statement has failed because a row breaks a constraint. */
	public static boolean breaksConstraint(SQLException failure) {
		return String.valueOf(failure.getSQLState()).startsWith(CONSTRAINT);
	}

}
