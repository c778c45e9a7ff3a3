import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

/**
 * Connects to the database that the environment names, and prints what it is. A failure is
 * shown without the driver's message, which may contain the password.
 */
final class Connect {

	private Connect() {
	}

	public static void main(String[] arguments) {
		String url = System.getenv("LOCK_CHECK_URL");
		try {
			DriverManager.getDriver(url);
		}
		catch (SQLException ex) {
			fail("No driver in these jars accepts the URL. Check the URL, and name all jars that the driver needs.");
		}
		try (Connection connection = DriverManager.getConnection(url, setting("LOCK_CHECK_USER"),
				setting("LOCK_CHECK_PASSWORD"))) {
			DatabaseMetaData database = connection.getMetaData();
			System.out.printf("%s %s, with %s %s%n", product(connection),
					database.getDatabaseProductVersion().lines().findFirst().orElse(""), database.getDriverName(),
					database.getDriverVersion());
		}
		catch (SQLException ex) {
			fail("The connection has failed with SQL state " + ex.getSQLState() + " and error code " + ex.getErrorCode()
					+ ". Check the URL, the user and LOCK_CHECK_PASSWORD.");
		}
	}

	/** CockroachDB reports itself as PostgreSQL, but gets the portable fence. */
	private static String product(Connection connection) throws SQLException {
		String product = connection.getMetaData().getDatabaseProductName();
		if (!product.equals("PostgreSQL")) {
			return product;
		}
		try (Statement statement = connection.createStatement();
				ResultSet version = statement.executeQuery("select version()")) {
			return (version.next() && version.getString(1).contains("CockroachDB")) ? "CockroachDB" : product;
		}
	}

	private static String setting(String name) {
		String value = System.getenv(name);
		return (value == null || value.isEmpty()) ? null : value;
	}

	private static void fail(String reason) {
		System.err.println(reason);
		System.exit(2);
	}

}
