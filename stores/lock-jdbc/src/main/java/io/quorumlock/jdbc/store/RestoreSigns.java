package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;

/**
 * What PostgreSQL shows of the restore of a dump, and how long a restore may leave a
 * table missing.
 *
 * @param ids the ids of the database and the schema, which change if they are created
 * again
 * @param hasRestoringClient whether a program that restores dumps may be at work
 */
public record RestoreSigns(String ids, boolean hasRestoringClient) {

	/** Stands for a server that shows nothing. */
	public static final RestoreSigns NONE = new RestoreSigns("", false);

	/** The time that a restore may take between dropping and creating one table. */
	public static final Duration ONE_TABLE = Duration.ofSeconds(2);

	/** The time that a restore may take to drop and to create all tables of a dump. */
	public static final Duration ALL_TABLES = Duration.ofMinutes(1);

	/**
	 * Every user may see the names of the programs that are connected, but only the same
	 * role sees whether they are at work. A console that has been idle for a while is no
	 * restore.
	 */
	private static final String SIGNS = """
			select concat(d.oid, ' ', (select n.oid from pg_namespace n where n.nspname = ?)),
				exists (select 1 from pg_stat_activity a
					where a.datid = d.oid and a.application_name in ('psql', 'pg_restore')
						and coalesce(a.state = 'active' or a.state_change > clock_timestamp() - interval '5 s', ?))
			from pg_database d where d.datname = current_database()
			""";

	/**
	 * Asks PostgreSQL for the signs.
	 * @param distrustsOtherRoles whether a program counts if its state cannot be seen
	 */
	public static RestoreSigns of(Connection connection, String schema, boolean distrustsOtherRoles)
			throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(SIGNS)) {
			statement.setString(1, schema);
			statement.setBoolean(2, distrustsOtherRoles);
			try (ResultSet row = statement.executeQuery()) {
				return row.next() ? new RestoreSigns(row.getString(1), row.getBoolean(2)) : NONE;
			}
		}
	}

}
