package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import io.quorumlock.jdbc.store.Dialect;
import org.jspecify.annotations.Nullable;

/**
 * How a connection is logged in, according to the server. Behind a pooler, this describes
 * the connection between the pooler and the server.
 *
 * @param server identifies the server
 * @param database the database
 * @param schema the schemas in which tables are looked up
 * @param user the user and the role
 * @param encryption the version of TLS, which is empty without encryption; a stronger one
 * sorts later
 * @param isReadOnly whether the transactions of the session are read-only
 * @param urlHash the hash code of the URL, which may itself contain secrets
 */
record LoginDetails(String server, String database, String schema, String user, String encryption, boolean isReadOnly,
		int urlHash) {

	private static final String POSTGRESQL = """
			select extract(epoch from pg_postmaster_start_time()), current_database(), current_schemas(false)::text,
				session_user || ' ' || current_user,
				coalesce((select version from pg_stat_ssl where pid = pg_backend_pid() and ssl),
					(select 'GSSAPI' from pg_stat_gssapi where pid = pg_backend_pid() and encrypted)),
				current_setting('transaction_read_only')
			""";

	private static final String MYSQL = """
			select concat_ws(' ', @@hostname, @@port, @@server_id), database(),
				concat_ws(' ', current_user(), current_role())
			""";

	/** The name of the variable depends on the version of the server. */
	private static final String MYSQL_READ_ONLY = """
			show session variables where variable_name in ('transaction_read_only', 'tx_read_only')
			""";

	static LoginDetails of(Connection connection) throws SQLException {
		String url = String.valueOf(connection.getMetaData().getURL());
		LoginDetails login = switch (Dialect.of(connection)) {
			case POSTGRESQL -> {
				List<String> row = SessionSql.row(connection, POSTGRESQL);
				yield new LoginDetails(row.get(0), row.get(1), row.get(2), row.get(3), row.get(4),
						row.get(5).equals("on"), url.hashCode());
			}
			case MYSQL, MARIADB -> {
				List<String> row = SessionSql.row(connection, MYSQL);
				yield new LoginDetails(row.get(0), row.get(1), "", row.get(2),
						SessionSql.row(connection, "show session status like 'Ssl_version'").get(1),
						SessionSql.row(connection, MYSQL_READ_ONLY).get(1).equals("ON"), url.hashCode());
			}
			case H2 -> {
				List<String> row = SessionSql.row(connection, "select current_catalog, current_schema, current_user");
				yield new LoginDetails(url.replaceFirst(":ssl:", ":tcp:"), row.get(0), row.get(1), row.get(2),
						url.startsWith("jdbc:h2:ssl:") ? "TLS" : "", false, url.hashCode());
			}
		};
		SessionSql.endTransaction(connection);
		return login;
	}

	/**
	 * Returns why this login cannot replace another, or {@code null} if it can. The
	 * caller says which database and user it expects.
	 */
	private @Nullable String differenceFrom(LoginDetails other, String database, String user) {
		if (!this.server.equals(other.server)) {
			return "reaches another server";
		}
		if (!this.database.equals(database)) {
			return "reaches another database";
		}
		if (!this.user.equals(user)) {
			return "has another user or role";
		}
		return isWeakerThan(other) ? "has weaker encryption" : null;
	}

	private boolean isWeakerThan(LoginDetails other) {
		return this.encryption.compareTo(other.encryption) < 0;
	}

	/**
	 * Returns whether this login leads to another server. The URL must differ too,
	 * because PostgreSQL is identified by the time of its start.
	 */
	boolean isElsewhereThan(LoginDetails other) {
		return !this.server.equals(other.server) && this.urlHash != other.urlHash;
	}

	/**
	 * Compares this login with a connection from a known pool. The application may have
	 * changed the schema and the role, and on MySQL the database, so these say nothing
	 * about the settings of the pool.
	 */
	@Nullable String differenceFromPooled(LoginDetails pooled, Dialect dialect) {
		String expected = (dialect == Dialect.POSTGRESQL) ? pooled.database : this.database;
		return differenceFrom(pooled, expected, this.user);
	}

	/**
	 * Compares this login with a connection from an unknown wrapper, which may have
	 * chosen the user and the role, or made the session writable. The schema is left to
	 * {@link TableSchema}. So is the database on MySQL, unless only the wrapper selects
	 * one.
	 */
	@Nullable String differenceFromWrapped(LoginDetails wrapped, Dialect dialect) {
		String expected = (dialect == Dialect.POSTGRESQL || this.database.isEmpty()) ? wrapped.database : this.database;
		return (this.isReadOnly && !wrapped.isReadOnly) ? "is read-only"
				: differenceFrom(wrapped, expected, wrapped.user);
	}

	/**
	 * Returns whether this login matches an earlier login of the same pool. The server
	 * and the user may differ, because a restart, a failover or new credentials change
	 * them for all connections of the pool.
	 */
	boolean continues(LoginDetails earlier) {
		return this.database.equals(earlier.database) && this.schema.equals(earlier.schema) && !isWeakerThan(earlier);
	}

}
