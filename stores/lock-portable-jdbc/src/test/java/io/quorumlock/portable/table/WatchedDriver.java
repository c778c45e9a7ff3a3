package io.quorumlock.portable.table;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

/**
 * A data source that notes what happens on its connections, and whose statements a test
 * can make misbehave.
 */
final class WatchedDriver {

	/** The statements that were executed, with each batch as one. */
	final List<String> executed = new CopyOnWriteArrayList<>();

	/** The SQL states of the statements that have failed. */
	final List<String> failures = new CopyOnWriteArrayList<>();

	/**
	 * The auto-commit mode and the isolation level of each connection when it was closed.
	 */
	final List<String> closedWith = new CopyOnWriteArrayList<>();

	final AtomicInteger open = new AtomicInteger();

	volatile Interceptor interceptor = (sql, method, call) -> call.call();

	private final DataSource target;

	WatchedDriver(DataSource target) {
		this.target = target;
	}

	DataSource dataSource() {
		return dataSource((connection) -> {
		});
	}

	/** Returns a data source that prepares each connection, as a pool does. */
	DataSource dataSource(Preparation preparation) {
		return proxy(DataSource.class, (proxy, method, arguments) -> {
			Connection connection = this.target.getConnection();
			preparation.prepare(connection);
			this.open.incrementAndGet();
			return watch(connection);
		});
	}

	private Connection watch(Connection connection) {
		return proxy(Connection.class, (proxy, method, arguments) -> {
			if (method.getName().equals("close")) {
				if (!connection.isClosed()) {
					this.closedWith.add(connection.getAutoCommit() + " " + connection.getTransactionIsolation());
					connection.setAutoCommit(true);
				}
				this.open.decrementAndGet();
			}
			Object result = invoke(connection, method, arguments);
			return (result instanceof PreparedStatement statement) ? watch(statement, (String) arguments[0]) : result;
		});
	}

	private PreparedStatement watch(PreparedStatement statement, String sql) {
		return proxy(PreparedStatement.class, (proxy, method, arguments) -> {
			if (!method.getName().startsWith("execute")) {
				return invoke(statement, method, arguments);
			}
			this.executed.add(sql);
			try {
				return this.interceptor.execute(sql, method.getName(), () -> invoke(statement, method, arguments));
			}
			catch (SQLException ex) {
				this.failures.add(ex.getSQLState());
				throw ex;
			}
		});
	}

	/** Returns a result that does some other work before the values of a row are read. */
	static ResultSet stoppingAtEachRow(ResultSet result, Callable<Object> meanwhile) {
		return proxy(ResultSet.class, (proxy, method, arguments) -> {
			Object value = invoke(result, method, arguments);
			if (method.getName().equals("next") && value.equals(true)) {
				meanwhile.call();
			}
			return value;
		});
	}

	private static Object invoke(Object target, Method method, Object[] arguments) throws Exception {
		try {
			return method.invoke(target, arguments);
		}
		catch (InvocationTargetException ex) {
			throw (Exception) ex.getCause();
		}
	}

	private static <T> T proxy(Class<T> type, InvocationHandler handler) {
		return type
			.cast(Proxy.newProxyInstance(WatchedDriver.class.getClassLoader(), new Class<?>[] { type }, handler));
	}

	interface Interceptor {

		Object execute(String sql, String method, Callable<Object> call) throws Exception;

	}

	interface Preparation {

		void prepare(Connection connection) throws SQLException;

	}

}
