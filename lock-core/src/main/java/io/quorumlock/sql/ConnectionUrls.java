package io.quorumlock.sql;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.Map;
import java.util.WeakHashMap;

import org.jspecify.annotations.Nullable;

/**
 * Finds the URL of a connection, quickly enough for each transaction. MariaDB's driver
 * searches the class path whenever it is asked for its URL, which takes longer than a
 * small transaction. The URL of each of its connections is therefore remembered.
 */
public final class ConnectionUrls {

	private static final @Nullable Class<?> MARIADB_CONNECTION = mariaDbConnection();

	/**
	 * The keys are the driver's own connections, because a wrapper may change its target.
	 */
	private static final Map<Object, String> known = Collections.synchronizedMap(new WeakHashMap<>());

	private ConnectionUrls() {
	}

	/** Returns the URL of a connection, which may contain a password. */
	public static String of(Connection connection) throws SQLException {
		Object driver = unwrapMariaDb(connection);
		String url = (driver != null) ? known.get(driver) : null;
		if (url == null) {
			url = String.valueOf(connection.getMetaData().getURL());
			if (driver != null) {
				known.put(driver, url);
			}
		}
		return url;
	}

	private static @Nullable Object unwrapMariaDb(Connection connection) {
		try {
			return (MARIADB_CONNECTION != null && connection.isWrapperFor(MARIADB_CONNECTION))
					? connection.unwrap(MARIADB_CONNECTION) : null;
		}
		catch (SQLException | RuntimeException | AbstractMethodError ex) {
			// A wrapper hides the driver
			return null;
		}
	}

	private static @Nullable Class<?> mariaDbConnection() {
		try {
			return Class.forName("org.mariadb.jdbc.Connection", false, ConnectionUrls.class.getClassLoader());
		}
		catch (ClassNotFoundException | LinkageError ex) {
			return null;
		}
	}

}
