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
 */
record Login(String server, String database, String schema, String user, String encryption) {

	private static final String POSTGRESQL = """
			select extract(epoch from pg_postmaster_start_time()), current_database(), current_schemas(false)::text,
				session_user || ' ' || current_user,
				coalesce((select version from pg_stat_ssl where pid = pg_backend_pid() and ssl),
					(select 'GSSAPI' from pg_stat_gssapi where pid = pg_backend_pid() and encrypted))
			""";

	private static final String MYSQL = """
			select concat_ws(' ', @@hostname, @@port, @@server_id), database(),
				concat_ws(' ', current_user(), current_role())
			""";

	static Login of(Connection connection) throws SQLException {
		Login login = switch (Dialect.of(connection)) {
			case POSTGRESQL -> {
				List<String> row = Sql.row(connection, POSTGRESQL);
				yield new Login(row.get(0), row.get(1), row.get(2), row.get(3), row.get(4));
			}
			case MYSQL, MARIADB -> {
				List<String> row = Sql.row(connection, MYSQL);
				yield new Login(row.get(0), row.get(1), "", row.get(2),
						Sql.row(connection, "show session status like 'Ssl_version'").get(1));
			}
			case H2 -> {
				String url = connection.getMetaData().getURL();
				List<String> row = Sql.row(connection, "select current_catalog, current_schema, current_user");
				yield new Login(url.replaceFirst(":ssl:", ":tcp:"), row.get(0), row.get(1), row.get(2),
						url.startsWith("jdbc:h2:ssl:") ? "TLS" : "");
			}
		};
		if (!connection.getAutoCommit()) {
			// A rollback would undo the schema that a pool has just set on PostgreSQL
			connection.commit();
		}
		return login;
	}

	/** Returns why this login cannot replace another, or {@code null} if it can. */
	@Nullable String differenceFrom(Login other) {
		if (!this.server.equals(other.server)) {
			return "reaches another server";
		}
		if (!this.database.equals(other.database)) {
			return "reaches another database";
		}
		if (!this.user.equals(other.user)) {
			return "has another user or role";
		}
		if (!this.schema.equals(other.schema)) {
			return "has another schema";
		}
		return (this.encryption.compareTo(other.encryption) < 0) ? "has weaker encryption" : null;
	}

	/**
	 * Compares this login with a connection from a known pool. The application may have
	 * changed the schema and the role, and on MySQL the database, so these say nothing
	 * about the settings of the pool.
	 */
	@Nullable String differenceFromPooled(Login pooled, Dialect dialect) {
		String expected = (dialect == Dialect.POSTGRESQL) ? pooled.database : this.database;
		return differenceFrom(new Login(pooled.server, expected, this.schema, this.user, pooled.encryption));
	}

	/**
	 * Compares this login with a connection from an unknown wrapper, which may have
	 * chosen the user and the role. The schema is left to {@link TableSchema}. So is the
	 * database on MySQL, unless only the wrapper selects one.
	 */
	@Nullable String differenceFromWrapped(Login lent, Dialect dialect) {
		String expected = (dialect == Dialect.POSTGRESQL || this.database.isEmpty()) ? lent.database : this.database;
		return differenceFrom(new Login(lent.server, expected, this.schema, lent.user, lent.encryption));
	}

	/**
	 * Returns whether this login matches an earlier login of the same pool. The server
	 * and the user may differ, because a restart, a failover or new credentials change
	 * them for all connections of the pool.
	 */
	boolean continues(Login earlier) {
		return new Login(earlier.server, this.database, this.schema, earlier.user, this.encryption)
			.differenceFrom(earlier) == null;
	}

}
