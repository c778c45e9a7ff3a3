package io.quorumlock.spring.datasource;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;

import org.jspecify.annotations.Nullable;

/**
 * A view of a connection that runs a given action, once, when it is closed or aborted.
 */
final class ReleasingConnection implements InvocationHandler {

	private final Connection target;

	private final Release release;

	private final BooleanSupplier hasEnded;

	/** The statements to close before the release, or {@code null} to leave them open. */
	private final @Nullable OpenStatements statements;

	private final AtomicBoolean released = new AtomicBoolean();

	private ReleasingConnection(Connection target, Release release, BooleanSupplier hasEnded,
			@Nullable OpenStatements statements) {
		this.statements = statements;
		this.target = target;
		this.release = release;
		this.hasEnded = hasEnded;
	}

	static Connection of(Connection target, Release release) {
		return new ReleasingConnection(target, release, () -> false, null).proxy();
	}

	/**
	 * Returns a view of a connection that goes back to a pool. Closing it first closes
	 * its statements. An abort leaves them to the pool, unless that is
	 * {@link AgroalConnections}.
	 */
	static Connection borrowed(Connection target, Release release) {
		return new ReleasingConnection(target, release, () -> false, new OpenStatements()).proxy();
	}

	/**
	 * Returns a view that reports being closed once a condition holds. Statements still
	 * work, so that a batch that has begun can finish.
	 */
	static Connection until(BooleanSupplier hasEnded, Connection target) {
		return new ReleasingConnection(target, target::close, hasEnded, null).proxy();
	}

	private Connection proxy() {
		return (Connection) Proxy.newProxyInstance(ReleasingConnection.class.getClassLoader(),
				new Class<?>[] { Connection.class }, this);
	}

	@Override
	@SuppressWarnings("ReferenceEquality")
	public @Nullable Object invoke(Object proxy, Method method, Object[] arguments) throws Throwable {
		return switch (method.getName()) {
			case "equals" -> proxy == arguments[0];
			case "isClosed" -> this.released.get() || this.target.isClosed() || this.hasEnded.getAsBoolean();
			case "close", "abort" -> end(method.getName().equals("abort"));
			default -> forward(method, arguments);
		};
	}

	private @Nullable Object end(boolean abort) throws SQLException {
		if (this.released.compareAndSet(false, true)) {
			try {
				if (this.statements != null && (!abort || AgroalConnections.abort(this.target))) {
					this.statements.close();
				}
				else if (abort) {
					this.target.abort(Runnable::run);
				}
			}
			finally {
				this.release.run();
			}
		}
		return null;
	}

	private @Nullable Object forward(Method method, Object[] arguments) throws Throwable {
		if (this.released.get() && method.getDeclaringClass() != Object.class) {
			// By now, a pool may have given the connection to somebody else
			throw new SQLException("The connection is closed", "08003");
		}
		try {
			Object result = method.invoke(this.target, arguments);
			if (this.statements != null && result instanceof Statement statement) {
				this.statements.add(statement);
			}
			return result;
		}
		catch (InvocationTargetException ex) {
			throw ex.getTargetException();
		}
	}

	/** What to do with a connection that is no longer needed. */
	@FunctionalInterface
	interface Release {

		void run() throws SQLException;

	}

}
