package io.quorumlock.jdbc.node;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.function.Predicate;

import org.postgresql.ds.PGSimpleDataSource;

/**
 * Sends each prepared statement that begins with "select" to a replica, and all else to
 * the primary server, as the simplest rule of a proxy does. It works with any driver.
 */
final class SplittingProxy extends PGSimpleDataSource {

	private final String primaryUrl;

	private final String replicaUrl;

	private final transient Predicate<String> splits;

	/**
	 * Creates the proxy.
	 * @param splits whether the rule applies to a query, which is asked each time it runs
	 */
	SplittingProxy(String primaryUrl, String replicaUrl, Predicate<String> splits) {
		this.primaryUrl = primaryUrl;
		this.replicaUrl = replicaUrl;
		this.splits = splits;
	}

	@Override
	public Connection getConnection() throws SQLException {
		Connection primary = DriverManager.getConnection(this.primaryUrl);
		Connection replica = DriverManager.getConnection(this.replicaUrl);
		return proxy(Connection.class, (self, method, arguments) -> {
			if (method.getName().equals("prepareStatement") && ((String) arguments[0]).startsWith("select")) {
				return routed((String) arguments[0], method.getReturnType(), call(primary, method, arguments),
						call(replica, method, arguments));
			}
			if (method.getName().equals("close")) {
				replica.close();
			}
			return call(primary, method, arguments);
		});
	}

	private Object routed(String sql, Class<?> type, Object onPrimary, Object onReplica) {
		return proxy(type, (self, method, arguments) -> {
			if (method.getName().matches("(execute|get).*")) {
				return call(this.splits.test(sql) ? onReplica : onPrimary, method, arguments);
			}
			call(onReplica, method, arguments);
			return call(onPrimary, method, arguments);
		});
	}

	private static <T> T proxy(Class<T> type, InvocationHandler handler) {
		return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] { type }, handler));
	}

	private static Object call(Object target, Method method, Object[] arguments) throws Throwable {
		try {
			return method.invoke(target, arguments);
		}
		catch (InvocationTargetException ex) {
			throw ex.getCause();
		}
	}

}
