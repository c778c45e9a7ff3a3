package io.quorumlock.spring.transaction;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

import javax.sql.DataSource;

import io.quorumlock.spring.boot.IncompatibleLibraryWarning;
import org.jspecify.annotations.Nullable;

import org.springframework.jdbc.datasource.ConnectionProxy;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/**
 * Postpones the fencing of a transaction behind a {@link LazyConnectionDataSourceProxy}
 * until just before its first statement, because the application may choose the tenant
 * until then. The proxy has no callback for that moment, and JPA does not expose its
 * connection. The target of the proxy is therefore replaced by a
 * {@link WatchedDataSource}.
 */
public final class LazyConnectionFencing {

	/** How a connection of the proxy describes itself while it has no target. */
	private static final String WITHOUT_TARGET = "Lazy Connection proxy";

	/**
	 * The packages of pools. A pool gives the same connections to all tenants, so nothing
	 * has to be postponed if it is the direct target of the proxy.
	 */
	private static final List<String> POOLS = List.of("com.zaxxer.hikari.", "org.apache.tomcat.",
			"org.apache.commons.dbcp2.", "oracle.ucp.", "com.mchange.", "com.alibaba.druid.");

	/** The methods of a connection that lead to statements. */
	private static final Set<String> WORK = Set.of("createStatement", "prepareStatement", "prepareCall", "setSavepoint",
			"getMetaData", "unwrap");

	private static final ThreadLocal<List<Postponed>> POSTPONED = ThreadLocal.withInitial(ArrayList::new);

	private LazyConnectionFencing() {
	}

	/**
	 * Runs a task just before the first statement of a transaction. If the connection is
	 * not lazy or cannot be watched, runs the task at once.
	 */
	static void beforeFirstStatement(DataSource dataSource, Connection connection, Runnable task) {
		if (connection instanceof ConnectionProxy && !Probe.SHOWS_MISSING_TARGET && watch(dataSource)) {
			IncompatibleLibraryWarning.warn(
					"A transaction under a lock may use the wrong database if it chooses its tenant after it has begun",
					"LazyConnectionDataSourceProxy does not show whether a connection has a target");
		}
		Postponed postponed = find(connection);
		if (postponed == null && lacksTarget(connection) && TransactionSynchronizationManager.isSynchronizationActive()
				&& watch(dataSource)) {
			postponed = new Postponed(connection);
			POSTPONED.get().add(postponed);
			TransactionSynchronizationManager.registerSynchronization(postponed);
		}
		if (postponed != null) {
			postponed.tasks.add(task);
		}
		else {
			task.run();
		}
	}

	/** Whether a task for this connection still waits, or has failed. */
	static boolean isPostponed(Connection connection) {
		return find(connection) != null;
	}

	private static @Nullable Postponed find(Connection connection) {
		return POSTPONED.get().stream().filter((each) -> each.connection == connection).findFirst().orElse(null);
	}

	/**
	 * Reads the description of the connection, because asking for its target would fetch
	 * one.
	 */
	static boolean lacksTarget(Connection connection) {
		return String.valueOf(connection).contains(WITHOUT_TARGET);
	}

	/** Returns whether the connections of the proxy's target are watched from now on. */
	private static boolean watch(DataSource dataSource) {
		LazyConnectionDataSourceProxy proxy;
		try {
			proxy = dataSource.unwrap(LazyConnectionDataSourceProxy.class);
		}
		catch (SQLException ex) {
			return false;
		}
		synchronized (LazyConnectionFencing.class) {
			DataSource target = (proxy != null) ? proxy.getTargetDataSource() : null;
			if (proxy == null || target == null || POOLS.stream().anyMatch(target.getClass().getName()::startsWith)) {
				return false;
			}
			if (!(target instanceof WatchedDataSource)) {
				proxy.setTargetDataSource(WatchedDataSource.of(target, LazyConnectionFencing::watched));
			}
			return true;
		}
	}

	/** Wraps a connection in a watcher if the calling thread has postponed tasks. */
	private static Connection watched(Connection connection) {
		return POSTPONED.get().isEmpty() ? connection
				: (Connection) Proxy.newProxyInstance(WatchedConnection.class.getClassLoader(),
						new Class<?>[] { WatchedConnection.class }, new Watcher(connection));
	}

	/** Tries {@link #lacksTarget} once, on a proxy that never connects. */
	private static final class Probe {

		static final boolean SHOWS_MISSING_TARGET = run();

		private static boolean run() {
			LazyConnectionDataSourceProxy proxy = new LazyConnectionDataSourceProxy();
			proxy.setDefaultAutoCommit(true);
			proxy.setDefaultTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
			try (Connection connection = proxy.getConnection()) {
				return lacksTarget(connection);
			}
			catch (SQLException | RuntimeException ex) {
				return false;
			}
		}

	}

	/** A connection that runs the postponed tasks before its first statement. */
	public interface WatchedConnection extends Connection {

	}

	/**
	 * The postponed tasks of one transaction. If a task fails, every later statement
	 * fails with the same exception.
	 */
	private static final class Postponed implements TransactionSynchronization {

		private final Connection connection;

		private final List<Runnable> tasks = new ArrayList<>();

		private @Nullable Throwable failure;

		Postponed(Connection connection) {
			this.connection = connection;
		}

		boolean leadsTo(Object target) {
			try {
				return !lacksTarget(this.connection) && this.connection.unwrap(WatchedConnection.class) == target;
			}
			catch (SQLException ex) {
				return false;
			}
		}

		void run() {
			if (this.failure != null) {
				ReflectionUtils.rethrowRuntimeException(this.failure);
			}
			POSTPONED.get().remove(this);
			try {
				this.tasks.forEach(Runnable::run);
			}
			catch (RuntimeException | Error ex) {
				this.failure = ex;
				POSTPONED.get().add(this);
				throw ex;
			}
		}

		@Override
		public void beforeCommit(boolean readOnly) {
			if (!POSTPONED.get().contains(this) || lacksTarget(this.connection)) {
				return;
			}
			if (!isWatched()) {
				throw new IllegalStateException("A transaction under a lock cannot be fenced, because its lazy "
						+ "connection was first used by another thread, or the target of its proxy was replaced. "
						+ "Run the first statement on the thread of the transaction");
			}
			run();
		}

		private boolean isWatched() {
			try {
				return this.connection.isWrapperFor(WatchedConnection.class);
			}
			catch (SQLException ex) {
				return false;
			}
		}

		@Override
		public void afterCompletion(int status) {
			POSTPONED.get().remove(this);
		}

	}

	private record Watcher(Connection target) implements InvocationHandler {

		@Override
		public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
			String name = method.getName();
			if (name.equals("equals")) {
				return proxy == arguments[0];
			}
			if ((name.equals("unwrap") || name.equals("isWrapperFor")) && arguments[0] == WatchedConnection.class) {
				return name.equals("unwrap") ? proxy : Boolean.TRUE;
			}
			if (WORK.contains(name)) {
				POSTPONED.get().stream().filter((each) -> each.leadsTo(proxy)).findFirst().ifPresent(Postponed::run);
			}
			try {
				return method.invoke(this.target, arguments);
			}
			catch (InvocationTargetException ex) {
				throw ex.getTargetException();
			}
		}

	}

}
