package io.quorumlock.spring.autoconfigure.jdbc;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.Driver;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.Iterator;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.logging.Logger;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.ConnectionName;
import org.jspecify.annotations.Nullable;

/**
 * A {@code DataSource} that opens a new connection to a URL for each call. Spring has
 * such a class in {@code spring-jdbc}, but an application with R2DBC should not have to
 * add that module.
 */
final class DriverDataSource implements DataSource {

	/**
	 * A socket timeout of ten seconds, in the unit of each driver. It ends attempts to
	 * connect to a server that does not respond.
	 */
	private static final Map<String, String> SOCKET_TIMEOUTS = Map.of("jdbc:postgresql:", "10", "jdbc:mysql:", "10000",
			"jdbc:mariadb:", "10000");

	private static final String SOCKET_TIMEOUT = "socketTimeout";

	private static final String HOST = "(?:[^/?,]*(?::\\d+|])|[^/?,:]*)";

	/**
	 * The shape of a valid URL for PostgreSQL. Other URLs are not passed to the driver,
	 * because it would log them with their password.
	 */
	private static final Pattern POSTGRESQL = Pattern
		.compile("jdbc:postgresql:(?://|//" + HOST + "(?:," + HOST + ")*/[^/?]*|(?!/)[^?]*)(?:\\?.*)?", Pattern.DOTALL);

	private final Driver driver;

	private final JdbcUrl target;

	private DriverDataSource(Driver driver, JdbcUrl target) {
		this.driver = driver;
		this.target = target;
	}

	/** Returns a data source, or {@code null} if no driver accepts the URL. */
	static @Nullable DriverDataSource find(JdbcUrl target, @Nullable ClassLoader classLoader) {
		if (target.url().startsWith("jdbc:postgresql:") && !POSTGRESQL.matcher(target.url()).matches()) {
			return null;
		}
		Iterator<Driver> drivers = ServiceLoader.load(Driver.class, classLoader).iterator();
		// The limit ends the search if the list of drivers itself cannot be read
		for (int failures = 0; failures < 100;) {
			try {
				if (!drivers.hasNext()) {
					break;
				}
				Driver driver = drivers.next();
				if (driver.acceptsURL(target.url())) {
					return new DriverDataSource(driver, target);
				}
			}
			catch (ServiceConfigurationError | SQLException ex) {
				// A broken driver must not hide the others
				failures++;
			}
		}
		return null;
	}

	JdbcUrl target() {
		return this.target;
	}

	@Override
	public Connection getConnection() throws SQLException {
		String url = this.target.url();
		Properties properties = new Properties();
		SOCKET_TIMEOUTS.forEach((prefix, timeout) -> {
			if (url.startsWith(prefix) && !url.contains(SOCKET_TIMEOUT)) {
				properties.setProperty(SOCKET_TIMEOUT, timeout);
			}
		});
		properties.putAll(this.target.properties());
		Connection opened = this.driver.connect(url, properties);
		ConnectionName.give(opened);
		return opened;
	}

	@Override
	public Connection getConnection(String username, String password) throws SQLException {
		throw new SQLFeatureNotSupportedException();
	}

	@Override
	public @Nullable PrintWriter getLogWriter() {
		return null;
	}

	@Override
	public void setLogWriter(PrintWriter out) throws SQLException {
		throw new SQLFeatureNotSupportedException();
	}

	@Override
	public int getLoginTimeout() {
		return 0;
	}

	@Override
	public void setLoginTimeout(int seconds) throws SQLException {
		throw new SQLFeatureNotSupportedException();
	}

	@Override
	public Logger getParentLogger() throws SQLFeatureNotSupportedException {
		throw new SQLFeatureNotSupportedException();
	}

	@Override
	public <T> T unwrap(Class<T> type) throws SQLException {
		if (!isWrapperFor(type)) {
			throw new SQLException("This data source is no " + type.getName());
		}
		return type.cast(this);
	}

	@Override
	public boolean isWrapperFor(Class<?> type) {
		return type.isInstance(this);
	}

}
