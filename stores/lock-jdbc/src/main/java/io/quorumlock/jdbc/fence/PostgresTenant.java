package io.quorumlock.jdbc.fence;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import io.quorumlock.jdbc.store.PlainSql;

/**
 * The settings with which a transaction of PostgreSQL chooses its tenant. A rollback
 * undoes them, and so does a commit if they were set with {@code set local}.
 */
record PostgresTenant(String searchPath, String role) {

	static PostgresTenant of(Connection connection) throws SQLException {
		return PlainSql.queryRow(connection, "select current_setting('search_path'), current_setting('role')",
				(row) -> new PostgresTenant(row.getString(1), row.getString(2)));
	}

	/** Applies the settings until the end of the transaction. */
	void restore(Connection connection) throws SQLException {
		try (PreparedStatement statement = connection
			.prepareStatement("select set_config('search_path', ?, true), set_config('role', ?, true)")) {
			statement.setString(1, this.searchPath);
			statement.setString(2, this.role);
			statement.execute();
		}
	}

	/** Goes on as the user that has logged in, and returns the role to take again. */
	static String leaveRole(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute("select current_setting('role'); set local role none");
			try (ResultSet row = statement.getResultSet()) {
				row.next();
				return row.getString(1);
			}
		}
	}

	static void takeRole(Connection connection, String role) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement("select set_config('role', ?, true)")) {
			statement.setString(1, role);
			statement.execute();
		}
	}

}
