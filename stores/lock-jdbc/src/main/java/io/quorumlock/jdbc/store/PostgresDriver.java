package io.quorumlock.jdbc.store;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.util.Arrays;

import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.PGNotification;
import org.postgresql.jdbc.AutoSave;
import org.postgresql.jdbc.PgConnection;
import org.postgresql.util.PSQLWarning;

/**
 * Gives access to what PostgreSQL's driver offers beyond JDBC. A connection may come from
 * another copy of the driver than this library sees, for example if both Tomcat and the
 * WAR have one. The types of the two copies differ, so the other copy is called by
 * reflection.
 */
public final class PostgresDriver {

	private PostgresDriver() {
	}

	/** Returns the driver's view of a connection. Nothing is sent to the database. */
	public static PGConnection of(Connection connection) throws SQLException {
		try {
			return connection.unwrap(PGConnection.class);
		}
		catch (SQLException | RuntimeException ex) {
			PGConnection other = ofOtherCopy(connection);
			if (other == null) {
				throw ex;
			}
			return other;
		}
	}

	/**
	 * Returns whether two queries are known to work in one statement. With the option
	 * {@code prepareThreshold=-1}, the driver confuses their columns.
	 */
	static boolean joinsQueries(Connection connection) {
		try {
			return connection.unwrap(PGConnection.class) instanceof PgConnection driver && !driver.getForceBinary();
		}
		catch (SQLException | RuntimeException ex) {
			return false;
		}
	}

	private static @Nullable PGConnection ofOtherCopy(Connection connection) {
		try {
			// Pools wrap connections and statements, but an array is the driver's own
			ClassLoader loader = connection.createArrayOf("int4", new Object[0]).getClass().getClassLoader();
			Class<?> type = Class.forName(PGConnection.class.getName(), false, loader);
			return view(PGConnection.class, type, connection.unwrap(type));
		}
		catch (SQLException | ClassNotFoundException | RuntimeException ex) {
			// The caller reports the first failure
			return null;
		}
	}

	/** Lets an object of the other copy appear as the same interface of this copy. */
	private static <T> T view(Class<T> own, Class<?> other, Object target) {
		return own.cast(Proxy.newProxyInstance(own.getClassLoader(), new Class<?>[] { own },
				(proxy, method, arguments) -> call(other, target, method, arguments)));
	}

	private static @Nullable Object call(Class<?> type, Object target, Method method, Object @Nullable [] arguments)
			throws Throwable {
		Object result;
		try {
			result = (arguments != null && arguments[0] instanceof AutoSave mode) ? setAutosave(type, target, mode)
					: ((method.getDeclaringClass() == Object.class) ? Object.class : type)
						.getMethod(method.getName(), method.getParameterTypes())
						.invoke(target, arguments);
		}
		catch (InvocationTargetException ex) {
			throw ex.getTargetException();
		}
		if (method.getReturnType() == PGNotification[].class && result instanceof Object[] notifications) {
			return Arrays.stream(notifications)
				.map((each) -> view(PGNotification.class, notifications.getClass().getComponentType(), each))
				.toArray(PGNotification[]::new);
		}
		return (method.getReturnType() == AutoSave.class && result instanceof Enum<?> mode)
				? AutoSave.valueOf(mode.name()) : result;
	}

	/** Each copy of the driver has its own constants. */
	private static @Nullable Object setAutosave(Class<?> type, Object target, AutoSave mode)
			throws ReflectiveOperationException {
		Class<?> modes = type.getMethod("getAutosave").getReturnType();
		return type.getMethod("setAutosave", modes).invoke(target, modes.getField(mode.name()).get(null));
	}

	/** Returns the name of the server's function that has sent a warning, if any. */
	static @Nullable String routineOf(SQLWarning warning) throws SQLException {
		if (warning instanceof PSQLWarning own) {
			return own.getServerErrorMessage().getRoutine();
		}
		if (!warning.getClass().getName().equals(PSQLWarning.class.getName())) {
			return null;
		}
		try {
			Object message = warning.getClass().getMethod("getServerErrorMessage").invoke(warning);
			return (String) message.getClass().getMethod("getRoutine").invoke(message);
		}
		catch (ReflectiveOperationException ex) {
			throw new SQLException("A warning of the database cannot be read", ex);
		}
	}

}
