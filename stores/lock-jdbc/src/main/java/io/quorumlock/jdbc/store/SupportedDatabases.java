package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tells the databases that can keep locks from those that only speak their protocol, and
 * from versions that are too old. This costs a round trip, so it is not a part of
 * {@link Dialect#of}, which each fenced transaction calls.
 */
public final class SupportedDatabases {

	/** The databases that can keep locks, as a part of a sentence. */
	public static final String NAMES = "PostgreSQL 13 or later, MySQL 8 or later, MariaDB 10.6 or later and H2";

	/** Products that pose as a supported one, by what their version contains. */
	private static final List<Map.Entry<String, String>> OTHERS = List.of(Map.entry("CockroachDB", "CockroachDB"),
			Map.entry("-YB-", "YugabyteDB"), Map.entry("Redshift", "Amazon Redshift"), Map.entry("-TiDB-", "TiDB"),
			Map.entry("OceanBase", "OceanBase"));

	private static final Pattern NUMBER = Pattern.compile("(?:PostgreSQL |5\\.5\\.5-)?((\\d{1,4})\\.(\\d{1,4}))");

	private SupportedDatabases() {
	}

	/**
	 * Recognizes the database on a connection that commits each statement.
	 * @throws UnsupportedDatabaseException if locks do not work on it
	 */
	public static Dialect require(Connection connection) throws SQLException {
		Dialect dialect = Dialect.of(connection);
		if (dialect == Dialect.H2) {
			return dialect;
		}
		try (Statement statement = connection.createStatement()) {
			String version = version(statement);
			for (Map.Entry<String, String> other : OTHERS) {
				if (version.contains(other.getKey())) {
					throw new UnsupportedDatabaseException(other.getValue());
				}
			}
			Matcher number = NUMBER.matcher(version);
			if (number.lookingAt()
					&& isOld(dialect, Integer.parseInt(number.group(2)), Integer.parseInt(number.group(3)))
					&& (dialect == Dialect.POSTGRESQL || !canSkipLockedRows(statement))) {
				String product = version.contains("MariaDB") ? "MariaDB" : dialect.product();
				throw new UnsupportedDatabaseException(product + " " + number.group(1));
			}
		}
		return dialect;
	}

	private static String version(Statement statement) throws SQLException {
		try (ResultSet row = statement.executeQuery("select version()")) {
			return row.next() ? String.valueOf(row.getString(1)) : "";
		}
	}

	private static boolean isOld(Dialect dialect, int major, int minor) {
		return switch (dialect) {
			case POSTGRESQL -> major < 13;
			case MYSQL -> major < 8;
			case MARIADB -> major < 10 || (major == 10 && minor < 6);
			case H2 -> false;
		};
	}

	/**
	 * A proxy may report a version of its own, so an old one counts only if the server
	 * also lacks the syntax that came with MySQL 8 and MariaDB 10.6.
	 */
	private static boolean canSkipLockedRows(Statement statement) throws SQLException {
		try {
			statement.execute("select 1 from dual for update skip locked");
			return true;
		}
		catch (SQLException ex) {
			if ("42000".equals(ex.getSQLState())) {
				return false;
			}
			throw ex;
		}
	}

}
