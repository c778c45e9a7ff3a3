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
public final class ForeignTables {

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

	private ForeignTables() {
	}

	/** Returns the names of the foreign tables, without their prefix. */
	public static List<String> find(Connection connection, Dialect dialect, String prefix) throws SQLException {
		return find(connection, dialect, prefix, Schema.tables(dialect));
	}

	/** Looks at some of the tables, with one query of the catalog. */
	static List<String> find(Connection connection, Dialect dialect, String prefix, List<String> suffixes)
			throws SQLException {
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
		return suffixes.stream()
			.filter((suffix) -> found.containsKey(suffix)
					&& !found.get(suffix).containsAll(List.of(COLUMNS.getOrDefault(suffix, "").split(" "))))
			.toList();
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
		return "column_name from information_schema.columns where table_name = '" + stored.substring(dot + 1)
				+ "' and table_schema = " + ((dot < 0) ? "schema()" : "'" + stored.substring(0, dot) + "'");
	}

	private static String stored(DatabaseMetaData database, String name) throws SQLException {
		if (database.storesUpperCaseIdentifiers()) {
			return name.toUpperCase(Locale.ROOT);
		}
		return database.storesLowerCaseIdentifiers() ? name.toLowerCase(Locale.ROOT) : name;
	}

}
