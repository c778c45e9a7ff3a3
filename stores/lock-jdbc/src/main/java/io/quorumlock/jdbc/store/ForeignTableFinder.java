package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Finds the tables that have the name of a table for locks, but belong to somebody else.
 * A table is ours if it has all columns of its script. It may have more, which an
 * administrator or a later version has added.
 */
public final class ForeignTableFinder {

	/** The columns of each table, by its name without the prefix. */
	private static final Map<String, String> COLUMNS = Map.ofEntries(
			Map.entry("name",
					"name holder token since session_id lease successor fence fence_kept_until queue "
							+ "queue_kept_until next_session_id texts kept_until version"),
			Map.entry("session", "id holder expires_at reply_channel incarnation connection_number"),
			Map.entry("node", "id started_at votes_from longest_lease server written_by"),
			Map.entry("usage", "id longest_lease"), Map.entry("fence", "name token raised_at"),
			Map.entry("instance", "namespace instance format expires_at"),
			Map.entry("text", "name texts token kept_until"));

	private static final String FORBIDDEN = "42501";

	private ForeignTableFinder() {
	}

	/** Returns the names of the foreign tables, without their prefix. */
	public static List<String> find(Connection connection, Dialect dialect, String prefix) throws SQLException {
		return find(connection, dialect, prefix, Schema.tables(dialect));
	}

	/** Looks at some of the tables, with one query of the catalog. */
	static List<String> find(Connection connection, Dialect dialect, String prefix, List<String> suffixes)
			throws SQLException {
		Map<String, Set<String>> found;
		try {
			found = columnsInCatalog(connection, dialect, prefix, suffixes);
		}
		catch (SQLException ex) {
			if (dialect != Dialect.POSTGRESQL || !FORBIDDEN.equals(ex.getSQLState())) {
				throw ex;
			}
			found = columnsOfQueries(connection, prefix, suffixes);
		}
		List<String> foreign = new ArrayList<>();
		for (String suffix : suffixes) {
			Set<String> columns = found.get(suffix);
			if (columns != null && !columns.containsAll(List.of(COLUMNS.getOrDefault(suffix, "").split(" ")))) {
				foreign.add(suffix);
			}
		}
		return foreign;
	}

	private static Map<String, Set<String>> columnsInCatalog(Connection connection, Dialect dialect, String prefix,
			List<String> suffixes) throws SQLException {
		List<String> queries = new ArrayList<>();
		for (int i = 0; i < suffixes.size(); i++) {
			queries.add("select " + i + ", " + columnsOf(connection, dialect, prefix + suffixes.get(i)));
		}
		Map<String, Set<String>> found = new HashMap<>();
		try (Statement statement = connection.createStatement()) {
			statement.setMaxRows(0);
			try (ResultSet rows = statement.executeQuery(String.join(" union all ", queries))) {
				while (rows.next()) {
					found.computeIfAbsent(suffixes.get(rows.getInt(1)), (suffix) -> new HashSet<>())
						.add(rows.getString(2).toLowerCase(Locale.ROOT));
				}
			}
		}
		return found;
	}

	/** Asks each table itself, for a user of PostgreSQL who may not read the catalog. */
	private static Map<String, Set<String>> columnsOfQueries(Connection connection, String prefix,
			List<String> suffixes) throws SQLException {
		Map<String, Set<String>> found = new HashMap<>();
		for (String suffix : suffixes) {
			if (!connection.getAutoCommit()) {
				connection.rollback();
			}
			try (Statement statement = connection.createStatement();
					ResultSet rows = statement.executeQuery("select * from " + prefix + suffix + " where false")) {
				Set<String> columns = new HashSet<>();
				for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
					columns.add(rows.getMetaData().getColumnLabel(i));
				}
				found.put(suffix, columns);
			}
			catch (SQLException ex) {
				// The caller reports a table that is missing or forbidden
				if (!Schema.isMissing(ex) && !FORBIDDEN.equals(ex.getSQLState())) {
					throw ex;
				}
			}
		}
		return found;
	}

	/**
	 * Returns the rest of a query for the columns of a table. It finds the same table as
	 * our statements do, because a name in another case may be that of another table.
	 */
	private static String columnsOf(Connection connection, Dialect dialect, String table) throws SQLException {
		if (dialect == Dialect.POSTGRESQL) {
			return "attname::text from pg_attribute where attrelid = to_regclass('" + table + "')";
		}
		String stored = (dialect == Dialect.H2) ? stored(connection.getMetaData(), table) : table;
		int dot = stored.indexOf('.');
		return "COLUMN_NAME from INFORMATION_SCHEMA.COLUMNS where TABLE_NAME = '" + stored.substring(dot + 1)
				+ "' and TABLE_SCHEMA = " + ((dot < 0) ? "schema()" : "'" + stored.substring(0, dot) + "'");
	}

	private static String stored(DatabaseMetaData database, String name) throws SQLException {
		if (database.storesUpperCaseIdentifiers()) {
			return name.toUpperCase(Locale.ROOT);
		}
		return database.storesLowerCaseIdentifiers() ? name.toLowerCase(Locale.ROOT) : name;
	}

}
