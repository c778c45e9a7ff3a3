package io.quorumlock.jdbc.node;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * A view of a connection whose wrapper refuses the methods that JDBC 4.1 has added, as
 * the wrapper of Narayana does. The view calls these methods on the driver's connection.
 * Ignoring the refusal would not do, because a statement without a network timeout can
 * hang for ever. Internal: may change in any version.
 */
public final class DriverBackedConnection implements InvocationHandler {

	private static final Set<String> REFUSED = Set.of("getNetworkTimeout", "setNetworkTimeout", "abort", "getSchema",
			"setSchema");

	private final Connection wrapper;

	private final Connection driver;

	private DriverBackedConnection(Connection wrapper, Connection driver) {
		this.wrapper = wrapper;
		this.driver = driver;
	}

	/**
	 * Returns a view if the connection needs one and reveals the driver's connection, and
	 * otherwise the connection itself.
	 */
	public static Connection ifNeeded(Connection connection) throws SQLException {
		if (hasNetworkTimeout(connection)) {
			return connection;
		}
		// Such a wrapper answers unwrap(Connection.class) with itself
		Connection driver = connection.getMetaData().getConnection();
		return hasNetworkTimeout(driver)
				? (Connection) Proxy.newProxyInstance(DriverBackedConnection.class.getClassLoader(),
						new Class<?>[] { Connection.class }, new DriverBackedConnection(connection, driver))
				: connection;
	}

	private static boolean hasNetworkTimeout(Connection connection) {
		try {
			connection.getNetworkTimeout();
			return true;
		}
		catch (SQLException | RuntimeException | AbstractMethodError ex) {
			return false;
		}
	}

	@Override
	@SuppressWarnings("ReferenceEquality")
	public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
		if (method.getName().equals("equals")) {
			return proxy == arguments[0];
		}
		try {
			return method.invoke(REFUSED.contains(method.getName()) ? this.driver : this.wrapper, arguments);
		}
		catch (InvocationTargetException ex) {
			throw ex.getTargetException();
		}
	}

}
