package io.quorumlock.testkit;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Empty databases on one MariaDB and one MySQL server, which all tests of a JVM share.
 * Each server starts when the first test asks for it, and its databases are deleted when
 * the JVM ends. A test that stops a server, or changes its settings for good, starts an
 * {@link InstalledServer} instead.
 */
public final class SharedDatabases {

	/** These servers never crash, and no test is about their limit for lock waits. */
	private static final String[] OPTIONS = { "--skip-log-bin", "--innodb-flush-log-at-trx-commit=2",
			"--innodb-lock-wait-timeout=" + TestTimeouts.LIMIT.toSeconds() };

	private static final Map<String, InstalledServer> servers = new HashMap<>();

	private static int databases;

	private SharedDatabases() {
	}

	/**
	 * Returns a new database on MariaDB.
	 * @return the URL, whose first connection creates the database
	 */
	public static String mariaDb() {
		return create("mariadb", () -> InstalledServer.mariaDb(OPTIONS));
	}

	/**
	 * Returns a new database on MySQL.
	 * @return the URL, whose first connection creates the database
	 */
	public static String mySql() {
		return create("mysql", () -> InstalledServer.mySql(OPTIONS));
	}

	private static synchronized String create(String product, Supplier<InstalledServer> start) {
		InstalledServer server = servers.computeIfAbsent(product, (key) -> {
			InstalledServer started = start.get();
			Runtime.getRuntime().addShutdownHook(new Thread(started::close));
			return started;
		});
		return server.url("test_" + ++databases);
	}

}
