package io.quorumlock.spring.datasource;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import io.quorumlock.jdbc.store.Dialect;

/**
 * Where a session finds the tables for locks, or would create them.
 *
 * @param database the database, which is empty on MySQL and MariaDB
 * @param schema the schema, which is empty if the session has none
 * @param role the role that the session has taken on PostgreSQL
 */
record TablePlace(String database, String schema, String role) {

	private static final String POSTGRESQL = """
			select current_database(), coalesce((select n.nspname from pg_class c, pg_namespace n
				where c.oid = to_regclass(?) and n.oid = c.relnamespace), current_schema()), current_setting('role')
			""";

	static TablePlace of(Connection connection, String prefix) throws SQLException {
		List<String> row = switch (Dialect.of(connection)) {
			case POSTGRESQL -> SessionSql.row(connection, POSTGRESQL, prefix + "name");
			case MYSQL, MARIADB -> SessionSql.row(connection, "select '', database(), ''");
			case H2 -> SessionSql.row(connection, "select current_catalog, current_schema, ''");
		};
		SessionSql.endTransaction(connection);
		return new TablePlace(row.get(0), row.get(1), row.get(2));
	}

}
