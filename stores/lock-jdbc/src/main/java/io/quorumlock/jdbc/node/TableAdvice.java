package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Collectors;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.node.NodeProblem;

/**
 * Tells an administrator what to do if the tables for locks are missing or forbidden. The
 * advice names one script in the jar, and has statements after which the application's
 * user can work.
 */
final class TableAdvice {

	private static final List<String> OPTIONAL = List.of("instance", "text");

	private final Connection connection;

	private final Dialect dialect;

	private final String prefix;

	/** The tables that belong to somebody else, without their prefix. */
	private final List<String> foreign;

	/** All other tables, without their prefix. */
	private final List<String> own;

	TableAdvice(Connection connection, Dialect dialect, String prefix, List<String> foreign) {
		this.connection = connection;
		this.dialect = dialect;
		this.prefix = prefix;
		this.foreign = foreign;
		this.own = Schema.tables(dialect).stream().filter((table) -> !foreign.contains(table)).toList();
	}

	/**
	 * Returns the failure for missing tables.
	 * @param obstacle why the library has not created them, in words that can follow
	 * "and"
	 */
	UnusableTablesException missing(String obstacle, SQLException cause) throws SQLException {
		String reason = "the tables for locks are missing, and " + obstacle + ". Create them with " + script();
		String statements = Schema.statements(this.dialect, this.prefix, this.own);
		if (hasMemoryTable()) {
			String alter = "alter table " + this.prefix + "node engine = InnoDB";
			reason += ". Also run '" + alter + "', because the engine MEMORY stops replication after a restart";
			statements += alter + ";\n\n";
		}
		statements += "-- Only if the application's user lacks these privileges\n" + grants(this.own);
		return new UnusableTablesException(new NodeProblem(NodeProblem.Kind.TABLES, reason, statements), cause);
	}

	/** Returns the failure for a user who lacks a privilege. */
	UnusableTablesException forbidden(SQLException cause) throws SQLException {
		String reason = "the user may not use the tables for locks. Let their owner grant select, insert, update and "
				+ "delete on them";
		List<String> unseen = unseenTables();
		// Locks work without the tables that an earlier version lacks. But MySQL and
		// MariaDB also hide an existing table from a user who has no privilege on it
		List<String> needed = this.own.stream()
			.filter((table) -> this.dialect.isMySqlOrMariaDb() || !unseen.contains(table) || !OPTIONAL.contains(table))
			.toList();
		// A grant fails on a table that does not exist
		List<String> doubtful = needed.stream().filter(unseen::contains).toList();
		if (!doubtful.isEmpty()) {
			reason += ". If they do not exist yet, first create them with " + script();
		}
		String statements = Schema.statements(this.dialect, this.prefix, doubtful) + grants(needed);
		return new UnusableTablesException(new NodeProblem(NodeProblem.Kind.GRANTS, reason, statements), cause);
	}

	private String script() {
		String script = "the script " + Schema.completeFile(this.dialect)
				+ " from the jar of lock-jdbc, which leaves existing tables as they are";
		if (!this.prefix.equals("lock_")) {
			script += ". Write '" + this.prefix + "' in place of 'lock_'";
		}
		if (!this.foreign.isEmpty()) {
			script += this.foreign.stream()
				.map((table) -> this.prefix + table)
				.collect(Collectors.joining(" and ", ". Leave out the statements for ",
						", which the library does not own"));
		}
		return script;
	}

	/** Returns the tables that the catalog does not show to this user. */
	private List<String> unseenTables() {
		try {
			List<String> missing = Schema.missingTables(this.connection, this.dialect, this.prefix);
			return this.own.stream().filter((table) -> missing.contains(this.prefix + table)).toList();
		}
		catch (SQLException ex) {
			// The user may not even look into the schema
			return List.of();
		}
	}

	/**
	 * Whether somebody has run only the first of the scripts that build on each other.
	 */
	private boolean hasMemoryTable() throws SQLException {
		if (!this.dialect.isMySqlOrMariaDb()) {
			return false;
		}
		int dot = this.prefix.indexOf('.');
		try (PreparedStatement query = this.connection.prepareStatement("select 1 from information_schema.tables "
				+ "where table_schema = coalesce(?, schema()) and table_name = ? and engine = 'MEMORY'")) {
			query.setString(1, (dot < 0) ? null : this.prefix.substring(0, dot));
			query.setString(2, this.prefix.substring(dot + 1) + "node");
			try (ResultSet row = query.executeQuery()) {
				return row.next();
			}
		}
	}

	private String grants(List<String> tables) throws SQLException {
		return Schema.grants(this.dialect, this.prefix, tables, user());
	}

	private String user() throws SQLException {
		if (!this.dialect.isMySqlOrMariaDb()) {
			return this.connection.getMetaData().getUserName();
		}
		// The drivers name at most the client's host, and not the account's pattern
		try (Statement statement = this.connection.createStatement();
				ResultSet row = statement.executeQuery("select current_user()")) {
			row.next();
			return row.getString(1);
		}
	}

}
