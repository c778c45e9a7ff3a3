package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * The recurring steps of JDBC. Unlike a {@link SqlRunner}, it sends a statement as it is,
 * without applying the table prefix, and keeps nothing open.
 */
final class PlainSql {

	private PlainSql() {
	}

	static void execute(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
	}

	/** Runs a query that always has one row. */
	static <T> T queryRow(Connection connection, String sql, RowMapper<T> mapper) throws SQLException {
		try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(sql)) {
			row.next();
			return mapper.read(row);
		}
	}

	static void bind(PreparedStatement statement, List<?> values) throws SQLException {
		for (int i = 0; i < values.size(); i++) {
			statement.setObject(i + 1, values.get(i));
		}
	}

	/** Reads all rows of a result into a new list, and closes the result. */
	static <T> List<T> readAll(ResultSet rows, RowMapper<T> mapper) throws SQLException {
		try (rows) {
			List<T> found = new ArrayList<>();
			while (rows.next()) {
				found.add(mapper.read(rows));
			}
			return found;
		}
	}

}
