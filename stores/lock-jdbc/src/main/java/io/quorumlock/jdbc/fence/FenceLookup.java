package io.quorumlock.jdbc.fence;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.function.IntSupplier;

import io.quorumlock.jdbc.fence.FenceTable.Access;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.ForeignTableException;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.sql.ConnectionUrls;
import org.jspecify.annotations.Nullable;

/**
 * Asks the database which fence tables a connection can reach with its current schema and
 * role. The query does not fail if there are none, because a failure would abort a
 * PostgreSQL transaction.
 */
final class FenceLookup {

	private static final String POSTGRESQL = "select current_database(), current_schema(), current_user, "
			+ "cast(extract(epoch from pg_postmaster_start_time()) as text), n.nspname, pg_table_is_visible(c.oid), "
			+ "n.nspname = cast(? as name), " + mayUse("current_user") + ", " + mayUse("session_user")
			+ ", pg_backend_pid() from (select 1) one "
			+ "left join (pg_class c join pg_namespace n on n.oid = c.relnamespace) "
			+ "on c.relname = cast(? as name) and (n.nspname = cast(? as name) or pg_table_is_visible(c.oid))";

	private static final String MARIADB = "select database(), current_user(), concat(@@hostname, ' ', @@port), "
			+ createdIn("database()") + ", " + createdIn("?");

	private static final String MYSQL = "select database(), current_user(), @@server_uuid";

	private static final String H2_NO_SCHEMA = "90079";

	private final Connection connection;

	private final Dialect dialect;

	private final String url;

	private final FenceWaitModeSelector waitModes;

	/** The name of the table, without a schema. */
	private final String name;

	/** The schema that the table prefix names, if it does. */
	private final @Nullable String named;

	FenceLookup(Connection connection, Dialect dialect, String prefix, FenceWaitModeSelector waitModes)
			throws SQLException {
		this.connection = connection;
		this.dialect = dialect;
		this.url = ConnectionUrls.of(connection);
		this.waitModes = waitModes;
		int dot = prefix.indexOf('.');
		this.name = prefix.substring(dot + 1) + "fence";
		this.named = (dot < 0) ? null : prefix.substring(0, dot);
	}

	private static String mayUse(String role) {
		return ("has_schema_privilege(ROLE, n.oid, 'usage') and has_table_privilege(ROLE, c.oid, 'select') and "
				+ "has_any_column_privilege(ROLE, c.oid, 'insert') and has_any_column_privilege(ROLE, c.oid, 'update')")
			.replace("ROLE", role);
	}

	private static String createdIn(String schema) {
		return "(select max(coalesce(unix_timestamp(create_time), 0)) from information_schema.tables "
				+ "where table_schema = " + schema + " and table_name = ?)";
	}

	/**
	 * Looks for the tables.
	 * @param sharedSchema the schema of the table for all tenants, if it is known
	 * @param before statements to send along first, on PostgreSQL
	 * @param seconds supplies how long to wait for a locked table, on MySQL
	 */
	Found find(@Nullable String sharedSchema, String before, IntSupplier seconds) throws SQLException {
		String shared = (this.named != null) ? this.named : sharedSchema;
		return switch (this.dialect) {
			case POSTGRESQL -> onPostgres(shared, before);
			case MARIADB -> onMariaDb(shared);
			case MYSQL -> onMySql(shared, seconds.getAsInt());
			case H2 -> onH2(shared);
		};
	}

	private Found onPostgres(@Nullable String sharedSchema, String before) throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement(before + POSTGRESQL)) {
			String stored = (this.named != null) ? this.named.toLowerCase(Locale.ROOT) : sharedSchema;
			statement.setString(1, stored);
			statement.setString(2, this.name.toLowerCase(Locale.ROOT));
			statement.setString(3, stored);
			statement.execute();
			if (!before.isEmpty()) {
				statement.getMoreResults();
			}
			FenceTable shared = null;
			FenceTable own = null;
			String place = "";
			String user = "";
			try (ResultSet rows = statement.getResultSet()) {
				while (rows.next()) {
					place = place(rows.getString(2), rows.getString(1));
					user = rows.getString(3);
					this.waitModes.noteBackend(this.url, this.connection, rows.getInt(10));
					String schema = rows.getString(5);
					if (schema != null) {
						Access other = rows.getBoolean(9) ? Access.AS_LOGIN : Access.DENIED;
						FenceTable table = table(schema, rows.getString(4) + " " + rows.getString(1),
								rows.getBoolean(8) ? Access.DIRECT : other);
						shared = rows.getBoolean(7) ? table : shared;
						own = (rows.getBoolean(6) && this.named == null) ? table : own;
					}
				}
			}
			return new Found(shared, own, sql(sharedSchema), place, user);
		}
	}

	private Found onMariaDb(@Nullable String sharedSchema) throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement(MARIADB)) {
			statement.setString(1, this.name);
			statement.setString(2, sharedSchema);
			statement.setString(3, this.name);
			try (ResultSet row = statement.executeQuery()) {
				row.next();
				String current = row.getString(1);
				String server = row.getString(3) + " ";
				FenceTable own = (this.named == null && row.getString(4) != null)
						? table(current, server + row.getString(4), Access.DIRECT) : null;
				FenceTable shared = (sharedSchema != null && row.getString(5) != null)
						? table(sharedSchema, server + row.getString(5), Access.DIRECT) : null;
				return new Found(shared, own, sql(sharedSchema), place(null, current), row.getString(2));
			}
		}
	}

	/**
	 * Probes the tables directly. A query of MySQL's information schema would fix the
	 * snapshot of the transaction before it has waited for the former holder.
	 */
	private Found onMySql(@Nullable String sharedSchema, int seconds) throws SQLException {
		try (Statement statement = this.connection.createStatement(); ResultSet row = statement.executeQuery(MYSQL)) {
			row.next();
			String current = row.getString(1);
			String server = row.getString(3);
			FenceTable own = (this.named == null && current != null && probe(this.name, seconds) != null)
					? table(current, server, Access.DIRECT) : null;
			FenceTable shared = null;
			if (sharedSchema != null
					&& ((own != null && sharedSchema.equals(current)) || probe(sql(sharedSchema), seconds) != null)) {
				shared = table(sharedSchema, server, Access.DIRECT);
			}
			return new Found(shared, own, sql(sharedSchema), place(null, current), row.getString(2));
		}
	}

	private Found onH2(@Nullable String sharedSchema) throws SQLException {
		String own = (this.named == null) ? probe(this.name, 0) : null;
		String shared = (sharedSchema == null || sharedSchema.equals(own)) ? sharedSchema : probe(sql(sharedSchema), 0);
		return new Found((shared != null) ? table(shared, this.url, Access.DIRECT) : null,
				(own != null) ? table(own, this.url, Access.DIRECT) : null, sql(sharedSchema),
				place(this.connection.getSchema(), this.connection.getCatalog()),
				this.connection.getMetaData().getUserName());
	}

	/**
	 * Queries a table without reading any row. Only for databases on which a failed
	 * statement does not abort the transaction.
	 * @param seconds how long the query may take, or 0 to leave the limit as it is
	 * @return the table's schema as the driver reports it, or {@code null} if the table
	 * cannot be reached
	 */
	private @Nullable String probe(String table, int seconds) throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			if (seconds > 0) {
				statement.setQueryTimeout(seconds);
			}
			try (ResultSet none = statement.executeQuery("select token from " + table + " where 1 = 0")) {
				return String.valueOf(none.getMetaData().getSchemaName(1));
			}
		}
		catch (SQLException ex) {
			if (isUnreachable(ex) || H2_NO_SCHEMA.equals(ex.getSQLState())) {
				return null;
			}
			throw ForeignTableException.explain(table, ex);
		}
	}

	/** Whether a statement failed because its table is missing or may not be used. */
	static boolean isUnreachable(SQLException failure) {
		return Schema.isMissing(failure) || switch (String.valueOf(failure.getSQLState())) {
			case "42501", "3F000", "90096" -> true;
			case "42000" -> failure.getErrorCode() == 1044 || failure.getErrorCode() == 1049
					|| failure.getErrorCode() == 1142 || failure.getErrorCode() == 1143;
			default -> false;
		};
	}

	private FenceTable table(String schema, String origin, Access access) {
		return new FenceTable(sql(schema), schema, this.url, origin, access);
	}

	/**
	 * Returns the table's name for a statement. A schema from the table prefix stays
	 * unquoted, as in all other statements.
	 */
	String sql(@Nullable String schema) {
		if (this.named != null) {
			return this.named + "." + this.name;
		}
		String quote = this.dialect.isMySqlOrMariaDb() ? "`" : "\"";
		return (schema == null) ? this.name : quote + schema.replace(quote, quote + quote) + quote + "." + this.name;
	}

	private static String place(@Nullable String schema, @Nullable String database) {
		return ((schema != null) ? "schema '" + schema + "' of " : "")
				+ ((database != null) ? "database '" + database + "'" : "no database");
	}

	/**
	 * What a connection reaches.
	 *
	 * @param shared the table for all tenants
	 * @param own the table that the name without a schema stands for, which may be the
	 * shared one
	 * @param wanted the name of the shared table, for messages
	 * @param place the present schema and database, for messages
	 * @param user the present user or role, for messages
	 */
	record Found(@Nullable FenceTable shared, @Nullable FenceTable own, String wanted, String place, String user) {
	}

}
