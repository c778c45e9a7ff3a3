package io.quorumlock.jdbc.node;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import javax.sql.DataSource;

/**
 * Records the prepared statements that run on the connections of a data source.
 */
final class RecordedStatements {

	private final List<String> executed = new CopyOnWriteArrayList<>();

	private final List<SQLException> failures = new CopyOnWriteArrayList<>();

	private final AtomicInteger tests = new AtomicInteger();

	private volatile Fault fault;

	private volatile boolean losesCancelRequests;

	/** Lets query timeouts have no effect, as behind several poolers with one address. */
	void loseCancelRequests() {
		this.losesCancelRequests = true;
	}

	/** Lets the next statement that contains a text fail. */
	void failNext(String text, Exception failure) {
		this.fault = new Fault(text, failure, true);
	}

	/** Lets all statements that contain a text fail. */
	void failAll(String text, Exception failure) {
		this.fault = new Fault(text, failure, false);
	}

	/** Returns a data source whose statements are recorded here. */
	DataSource of(DataSource dataSource) {
		return (DataSource) recording(DataSource.class, dataSource);
	}

	/** Returns the statements as the driver prints them. */
	List<String> executed() {
		return List.copyOf(this.executed);
	}

	List<SQLException> failures() {
		return List.copyOf(this.failures);
	}

	/** Returns how often a connection was tested, which takes a round trip too. */
	int tests() {
		return this.tests.get();
	}

	void clear() {
		this.tests.set(0);
		this.executed.clear();
		this.failures.clear();
	}

	private void execute(String statement) throws Exception {
		this.executed.add(statement);
		Fault current = this.fault;
		if (current != null && statement.contains(current.text())) {
			this.fault = current.once() ? null : current;
			throw current.failure();
		}
	}

	private Object recording(Class<?> type, Object target) {
		InvocationHandler recorder = (proxy, method, arguments) -> {
			if (method.getName().startsWith("execute")) {
				execute(target.toString());
			}
			if (this.losesCancelRequests && method.getName().equals("setQueryTimeout")) {
				return null;
			}
			if (method.getName().equals("isValid")) {
				this.tests.incrementAndGet();
			}
			try {
				Object result = method.invoke(target, arguments);
				Class<?> returned = method.getReturnType();
				return (returned == Connection.class || returned == PreparedStatement.class)
						? recording(returned, result) : result;
			}
			catch (InvocationTargetException ex) {
				if (ex.getCause() instanceof SQLException failure) {
					this.failures.add(failure);
				}
				throw ex.getCause();
			}
		};
		return Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { type }, recorder);
	}

	private record Fault(String text, Exception failure, boolean once) {
	}

}
