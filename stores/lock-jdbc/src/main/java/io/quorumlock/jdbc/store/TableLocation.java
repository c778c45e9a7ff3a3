package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Locale;

/**
 * The place where a connection finds the tables for locks. The names are exact, as the
 * database reports them, and not quoted.
 *
 * @param database the name of the database
 * @param schema the name of the schema. On MySQL and MariaDB, it equals the name of the
 * database
 */
public record TableLocation(String database, String schema) {

	private static final String IN_POSTGRESQL = "select current_database(), n.nspname from pg_class c "
			+ "join pg_namespace n on n.oid = c.relnamespace where c.oid = to_regclass(?)";

	private static final String IN_MYSQL = "select p.name, p.name from "
			+ "(select coalesce(nullif(?, ''), database()) as name) p";

	private static final String IN_H2 = "select database(), SCHEMA_NAME from INFORMATION_SCHEMA.SCHEMATA "
			+ "where lower(SCHEMA_NAME) = coalesce(nullif(?, ''), lower(schema()))";

	/**
	 * Asks the database where the fence table is, which has to exist.
	 * @param prefix the prefix of the tables, which may name a schema
	 */
	public static TableLocation of(Connection connection, Dialect dialect, String prefix) throws SQLException {
		String named = prefix.substring(0, Math.max(0, prefix.indexOf('.')));
		return switch (dialect) {
			case POSTGRESQL -> query(connection, IN_POSTGRESQL, prefix + "fence");
			case MYSQL, MARIADB -> query(connection, IN_MYSQL, named);
			case H2 -> query(connection, IN_H2, named.toLowerCase(Locale.ROOT));
		};
	}

	private static TableLocation query(Connection connection, String sql, String parameter) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(sql)) {
			statement.setString(1, parameter);
			try (ResultSet row = statement.executeQuery()) {
				if (!row.next()) {
					throw new SQLException("The tables for locks are missing", "42P01");
				}
				return new TableLocation(row.getString(1), row.getString(2));
			}
		}
	}

	/** Returns the place in words, for logs and messages. */
	public String describe() {
		String inDatabase = "the database '" + this.database + "'";
		return this.schema.equals(this.database) ? inDatabase : "the schema '" + this.schema + "' of " + inDatabase;
	}

}
