package io.quorumlock.jdbc.fence;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.quorumlock.jdbc.store.PlainSql;

/**
 * The settings with which a transaction of PostgreSQL chooses its tenant. A rollback
 * undoes them, and so does a commit if they were set with {@code set local}.
 * <p>
 * RDS Proxy pins a session that calls {@code set_config}. This class therefore sets only
 * what the application has set before, and only with {@code set local}.
 */
record PostgresTenant(String searchPath, String role) {

	/** One schema of a search path, with or without quotes. */
	private static final Pattern SCHEMA = Pattern.compile("\"((?:[^\"]|\"\")*+)\"|[^,\\s]+");

	/** PostgreSQL folds only these letters in a name without quotes. */
	private static final Pattern CAPITALS = Pattern.compile("[A-Z]+");

	static PostgresTenant of(Connection connection) throws SQLException {
		return PlainSql.queryRow(connection, "select current_setting('search_path'), current_setting('role')",
				(row) -> new PostgresTenant(row.getString(1), row.getString(2)));
	}

	/** Applies the settings until the end of the transaction, if they were undone. */
	void restore(Connection connection) throws SQLException {
		PostgresTenant present = of(connection);
		List<String> statements = new ArrayList<>();
		if (!this.searchPath.equals(present.searchPath)) {
			List<String> schemas = SCHEMA.matcher(this.searchPath).results().map(PostgresTenant::schema).toList();
			statements.add("set local search_path to " + (schemas.isEmpty() ? "''" : String.join(", ", schemas)));
		}
		if (!this.role.equals(present.role)) {
			statements.add(setRole(this.role));
		}
		if (!statements.isEmpty()) {
			PlainSql.execute(connection, String.join("; ", statements));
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
		PlainSql.execute(connection, setRole(role));
	}

	private static String setRole(String role) {
		return "set local role " + quote(role);
	}

	private static String schema(MatchResult found) {
		String quoted = found.group(1);
		return quote((quoted != null) ? quoted.replace("\"\"", "\"")
				: CAPITALS.matcher(found.group()).replaceAll((letters) -> letters.group().toLowerCase(Locale.ROOT)));
	}

	private static String quote(String name) {
		return name.isEmpty() ? "''" : "\"" + name.replace("\"", "\"\"") + "\"";
	}

}
