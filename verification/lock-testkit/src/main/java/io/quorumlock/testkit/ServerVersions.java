package io.quorumlock.testkit;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.function.Supplier;

/**
 * Makes sure that a run which is meant for a certain version of a server does not use
 * another one. An option such as {@code -Dmariadb.expected=11.8} names that version. Each
 * server of the product is then asked for its version when a test starts it.
 */
final class ServerVersions {

	private ServerVersions() {
	}

	/**
	 * Fails if an option names another version than the server reports.
	 * @param product the name of the product in the option, such as {@code etcd}
	 * @param server asks the server for its version, and is called only with the option
	 */
	static void check(String product, Supplier<String> server) {
		String option = product + ".expected";
		String expected = System.getProperty(option);
		if (expected == null) {
			return;
		}
		String actual = server.get();
		if (!actual.matches("\\Q" + expected + "\\E(\\D.*)?")) {
			throw new IllegalStateException("The test has started " + product + " " + actual + ", but -D" + option
					+ " asks for " + expected + ". Run .ci/install, and let the tests find that version first.");
		}
		System.out.println("SERVER " + product + " " + actual);
	}

	/** Asks the database at a URL for its version. */
	static String ofDatabase(String url) {
		try (Connection connection = DriverManager.getConnection(url)) {
			return connection.getMetaData().getDatabaseProductVersion();
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
