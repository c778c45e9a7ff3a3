package io.quorumlock.spring.datasource;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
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

	private final AtomicBoolean released = new AtomicBoolean();

	private ReleasingConnection(Connection target, Release release, BooleanSupplier hasEnded) {
		this.target = target;
		this.release = release;
		this.hasEnded = hasEnded;
	}

	static Connection of(Connection target, Release release) {
		return new ReleasingConnection(target, release, () -> false).proxy();
	}

	/**
	 * Returns a view that reports being closed once a condition holds. Statements still
	 * work, so that a batch that has begun can finish.
	 */
	static Connection until(BooleanSupplier hasEnded, Connection target) {
		return new ReleasingConnection(target, target::close, hasEnded).proxy();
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
				if (abort) {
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
			return method.invoke(this.target, arguments);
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
