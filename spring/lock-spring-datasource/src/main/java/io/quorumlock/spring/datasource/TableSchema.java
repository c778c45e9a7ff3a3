package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;

import io.quorumlock.jdbc.store.AmbiguousTablesException;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.InstanceRows;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.spring.datasource.legacy.LegacyConnectionSettings;
import org.jspecify.annotations.Nullable;

/**
 * Decides which schema contains the tables for locks, and switches every connection to
 * that schema. On MySQL and MariaDB, a schema is a database. Instances exclude each other
 * only if they use the same tables, so all of them must make the same choice:
 * <ul>
 * <li>If the table prefix names a schema, this class does nothing.
 * <li>The choice is normally the schema of a newly opened connection. A borrowed
 * connection may have been left in the schema of a tenant, so
 * {@link ReferenceConnections} opens a new connection for comparison. Only if that is
 * impossible does the schema of the borrowed connection count.
 * <li>If an earlier version has put the tables into another schema, they stay in use.
 * <li>If the connections or the running instances contradict each other, an
 * {@link AmbiguousTablesException} refuses the connection.
 * </ul>
 */
final class TableSchema {

	private static final String ALL = """
			select TABLE_SCHEMA from INFORMATION_SCHEMA.TABLES where lower(TABLE_NAME) = lower(?) order by 1
			""";

	/**
	 * Finds a table that the login user may use. The current role may have fewer
	 * privileges than that user, as whom version 0.3 connected.
	 */
	private static final String POSTGRESQL_FIND = """
			select n.nspname from pg_class c, pg_namespace n
			where n.oid = c.relnamespace and n.nspname = ? and c.relname = lower(?)
				and has_schema_privilege(session_user, n.oid, 'usage')
				and has_table_privilege(session_user, c.oid, 'update')
			""";

	private static final String H2_FIND = """
			select TABLE_SCHEMA from INFORMATION_SCHEMA.TABLES
			where lower(TABLE_SCHEMA) = lower(?) and lower(TABLE_NAME) = lower(?)
			""";

	private static final String MYSQL_FIND = """
			select table_schema from information_schema.tables where table_schema = ? and table_name = ?
			""";

	private final @Nullable LegacyConnectionSettings legacy;

	private final String prefix;

	private final RegisteredLockManager self;

	private final ReferenceConnections references;

	private final AtomicReference<@Nullable Choice> choice = new AtomicReference<>();

	TableSchema(@Nullable LegacyConnectionSettings legacy, String prefix, RegisteredLockManager self,
			ReferenceConnections references) {
		this.legacy = legacy;
		this.prefix = prefix;
		this.self = self;
		this.references = references;
	}

	/**
	 * Returns a remark for the log that explains an unexpected choice of the schema, or
	 * an empty string.
	 */
	String remark() {
		Choice current = this.choice.get();
		return (current != null) ? current.remark : "";
	}

	void forget() {
		this.choice.set(null);
	}

	/**
	 * Switches a connection to the chosen schema, and makes the choice if necessary.
	 * @param borrowed a borrowed connection that shows what an unknown wrapper or pool
	 * does to a session, or {@code null}. The choice is the same whether or not the locks
	 * use that connection
	 */
	void enter(Connection connection, @Nullable Connection borrowed) throws SQLException {
		if (this.prefix.contains(".")) {
			return;
		}
		Dialect dialect = Dialect.of(connection);
		TablePlace current = TablePlace.of(connection, this.prefix);
		Choice known = this.choice.get();
		if (known == null || known.schema.isEmpty() || !known.database.equals(current.database())) {
			this.choice.compareAndSet(known, (borrowed != null) ? chooseForBorrowed(connection, dialect, borrowed)
					: choose(connection, dialect, current));
			known = this.choice.get();
			current = TablePlace.of(connection, this.prefix);
		}
		if (known != null && borrowed != null && takeRole(connection, current, known.role)) {
			current = TablePlace.of(connection, this.prefix);
		}
		if (known != null && !known.schema.isEmpty() && !known.schema.equals(current.schema())) {
			use(connection, dialect, known.schema);
		}
	}

	/**
	 * Switches a connection to a role on PostgreSQL, and returns whether its role has
	 * changed. The role is left alone where version 0.3 used the {@code DataSource}
	 * itself, because the privileges may then depend on a role that a wrapper sets.
	 */
	private boolean takeRole(Connection connection, TablePlace current, String role) throws SQLException {
		boolean differs = this.legacy != null && !role.isEmpty() && !role.equals(current.role());
		if (differs) {
			SessionSql.row(connection, "select set_config('role', ?, false)", role);
		}
		return differs;
	}

	@SuppressWarnings("ReferenceEquality")
	private Choice chooseForBorrowed(Connection connection, Dialect dialect, Connection borrowed) throws SQLException {
		TablePlace current = TablePlace.of(borrowed, this.prefix);
		TablePlace configured = (connection != borrowed) ? this.references.configured(this.prefix, connection)
				: this.references.configured(this.prefix);
		if (configured == null || configured.schema().isEmpty() || !configured.database().equals(current.database())) {
			Choice chosen = choose(connection, dialect, new TablePlace(current.database(), current.schema(), ""));
			if (this.references.areKept()) {
				requireNoDoubt(connection, dialect, current, chosen.schema);
			}
			return chosen;
		}
		takeRole(connection, current, configured.role());
		String own = configured.schema();
		String other = current.schema();
		Choice chosen = choose(connection, dialect, configured);
		if (other.equals(own) || !chosen.remark.isEmpty()) {
			return chosen;
		}
		// Version 0.3 used this DataSource itself, and thus a schema that a wrapper sets
		if (this.legacy == null && !find(connection, dialect, other).isEmpty()) {
			boolean hasOwn = !find(connection, dialect, own).isEmpty();
			if (!hasOwn && wasUsed(connection, dialect, other)) {
				return inherit(configured, other);
			}
			if (!hasOwn || hasPeers(connection, dialect, other)) {
				throw ambiguous("the pool has the schema '" + own + "', but one of its connections has tables for "
						+ "locks in '" + other + "'");
			}
		}
		return new Choice(chosen.database, own, chosen.role, "The tables are in the schema '" + own
				+ "' of the pool, although a connection of the DataSource was in '" + other + "'");
	}

	/**
	 * Checks a schema that was taken from a borrowed connection because no new connection
	 * could be opened. The check fails if a second connection is in another schema, or if
	 * the other instances are running only in another schema.
	 */
	private void requireNoDoubt(Connection connection, Dialect dialect, TablePlace current, String chosen)
			throws SQLException {
		TablePlace other = this.references.another(this.prefix);
		if (other != null && !other.schema().equals(current.schema())) {
			throw ambiguous("connections of the DataSource are in the schemas '" + current.schema() + "' and '"
					+ other.schema() + "'");
		}
		if (hasPeers(connection, dialect, chosen)) {
			return;
		}
		for (String schema : SessionSql.column(connection, ALL, this.prefix + "name")) {
			if (!schema.equals(chosen) && hasPeers(connection, dialect, schema)) {
				throw ambiguous("a connection of the DataSource is in the schema '" + current.schema()
						+ "', but instances of this namespace are running in '" + schema + "'");
			}
		}
	}

	private Choice choose(Connection connection, Dialect dialect, TablePlace place) throws SQLException {
		if (this.legacy != null && !this.legacy.isComplete()) {
			for (String candidate : this.legacy.schemas(connection, dialect)) {
				String found = find(connection, dialect, candidate);
				if (!found.isEmpty()) {
					if (!found.equals(place.schema()) && inherits(connection, dialect, place.schema(), found)) {
						return inherit(place, found);
					}
					break;
				}
			}
		}
		return new Choice(place.database(), place.schema(), place.role(), "");
	}

	/**
	 * Returns whether to use the tables that were found where an earlier version would
	 * look, instead of the schema of the connection. If both schemas have tables, their
	 * use by this namespace decides, because the tables that were found may belong to
	 * another application.
	 */
	private boolean inherits(Connection connection, Dialect dialect, String own, String found) throws SQLException {
		if (find(connection, dialect, own).isEmpty()) {
			return true;
		}
		if (!hasPeers(connection, dialect, own)) {
			return wasUsed(connection, dialect, found);
		}
		if (hasPeers(connection, dialect, found)) {
			throw ambiguous("instances of this namespace are running in both '" + own + "' and '" + found + "'");
		}
		return false;
	}

	private static Choice inherit(TablePlace place, String schema) {
		return new Choice(place.database(), schema, place.role(), "The tables in the schema '" + schema
				+ "' are used instead of the schema of the DataSource, because they already exist and other instances "
				+ "may use them");
	}

	private static SQLException ambiguous(String reason) {
		return new AmbiguousTablesException("the schema of the tables for locks is not certain, because " + reason
				+ "; name it in 'lock.jdbc.table-prefix' for all instances, as in 'shop.lock_'. Give separate "
				+ "deployments their own 'lock.namespace'");
	}

	private boolean wasUsed(Connection connection, Dialect dialect, String schema) throws SQLException {
		String sql = "select 1 from " + quote(dialect, schema) + "." + this.prefix
				+ "name where name like ? escape '!' limit 1";
		return hasPeers(connection, dialect, schema)
				|| !SessionSql.value(connection, sql, this.self.namespace().replace("_", "!_") + "/%").isEmpty();
	}

	/**
	 * Returns the name of the schema if it has the tables, and otherwise an empty text.
	 */
	private String find(Connection connection, Dialect dialect, String schema) throws SQLException {
		return SessionSql.value(connection, switch (dialect) {
			case POSTGRESQL -> POSTGRESQL_FIND;
			case MYSQL, MARIADB -> MYSQL_FIND;
			case H2 -> H2_FIND;
		}, schema, this.prefix + "name");
	}

	private boolean hasPeers(Connection connection, Dialect dialect, String schema) throws SQLException {
		if (find(connection, dialect, schema).isEmpty()) {
			return false;
		}
		InstanceRows instances = new InstanceRows(connection, dialect,
				Matcher.quoteReplacement(quote(dialect, schema) + "." + this.prefix));
		try {
			if (!instances.others(this.self, instances.storedIdentity()).isEmpty()) {
				return true;
			}
		}
		catch (SQLException ex) {
			// Version 0.2 has no table of instances
			if (!Schema.isMissing(ex)) {
				throw ex;
			}
		}
		return !instances.holders(this.self.namespace()).isEmpty();
	}

	static void use(Connection connection, Dialect dialect, String schema) throws SQLException {
		String name = quote(dialect, schema);
		if (dialect == Dialect.POSTGRESQL) {
			if (!SessionSql
				.value(connection, "select has_schema_privilege(oid, 'usage') from pg_namespace where nspname = ?",
						schema)
				.matches("t.*|")) {
				// PostgreSQL would skip the schema, and create other tables in the next
				throw new SQLException("The user may not use the schema of the tables for locks", "42501");
			}
			SessionSql.row(connection, "select set_config('search_path', concat_ws(', ', ?::text, "
					+ "nullif(current_setting('search_path'), '')), false)", name);
		}
		else {
			SessionSql.run(connection, ((dialect == Dialect.H2) ? "set schema " : "use ") + name);
		}
	}

	private static String quote(Dialect dialect, String name) {
		String delimiter = (dialect == Dialect.MYSQL || dialect == Dialect.MARIADB) ? "`" : "\"";
		return delimiter + name.replace(delimiter, delimiter + delimiter) + delimiter;
	}

	private record Choice(String database, String schema, String role, String remark) {
	}

}
