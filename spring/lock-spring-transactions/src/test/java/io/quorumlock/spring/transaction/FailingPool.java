package io.quorumlock.spring.transaction;

import java.lang.StackWalker.StackFrame;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Wrapper;
import java.util.ArrayList;
import java.util.List;

import org.springframework.jdbc.datasource.AbstractDataSource;

/**
 * A pool of one connection, which records the JDBC calls of the fence and can let one of
 * them fail. Unlike most pools, it does not reset a connection that comes back.
 */
final class FailingPool extends AbstractDataSource {

	private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

	/** Three frames of this class, the method that makes a call, and its caller. */
	private static final int SITE_DEPTH = 5;

	private final List<Call> calls = new ArrayList<>();

	private final Connection connection;

	private boolean isRecording;

	private int failing;

	private Fault fault;

	private int borrowed;

	private boolean inTransaction;

	FailingPool(Connection connection) {
		this.connection = connection;
	}

	/** Records the calls up to the one with the given index, which fails. */
	void fail(int call, Fault how) {
		this.calls.clear();
		this.failing = call;
		this.fault = how;
		this.isRecording = true;
	}

	List<Call> calls() {
		return List.copyOf(this.calls);
	}

	int borrowed() {
		return this.borrowed;
	}

	boolean isInTransaction() {
		return this.inTransaction;
	}

	@Override
	public Connection getConnection() throws SQLException {
		if (recordCall("DataSource.getConnection")) {
			this.fault.raise();
		}
		this.borrowed++;
		return (Connection) watch(Connection.class, this.connection);
	}

	@Override
	public Connection getConnection(String user, String password) throws SQLException {
		return getConnection();
	}

	private Object watch(Class<?> type, Object target) {
		return Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] { type }, (proxy, method, values) -> {
			if (method.getDeclaringClass() == Object.class) {
				return method.getName().equals("equals") ? proxy == values[0] : method.invoke(target, values);
			}
			if (recordCall(type.getSimpleName() + "." + method.getName())) {
				if (this.fault == Fault.LOST_ANSWER || method.getName().equals("close")) {
					invoke(target, method, values);
				}
				this.fault.raise();
			}
			Object result = invoke(target, method, values);
			return (result != null && Wrapper.class.isAssignableFrom(method.getReturnType()))
					? watch(method.getReturnType(), result) : result;
		});
	}

	/** Records a call if the fence makes it, and returns whether it is to fail. */
	private boolean recordCall(String method) {
		if (!this.isRecording) {
			return false;
		}
		Call made = bindsFurtherParameter(method) ? this.calls.getLast() : locate(method);
		if (made == null) {
			return false;
		}
		this.calls.add(made);
		this.isRecording = this.calls.size() - 1 != this.failing;
		return !this.isRecording;
	}

	/**
	 * Recognizes a loop that binds parameters. The cleanup binds 1,000 of them and is
	 * repeated for each, so a look at the stack for each of them would take minutes.
	 */
	private boolean bindsFurtherParameter(String method) {
		int count = this.calls.size();
		return method.startsWith("PreparedStatement.set") && count >= 2 && this.calls.getLast().method().equals(method)
				&& this.calls.getLast().equals(this.calls.get(count - 2));
	}

	/** Returns the call with its site, or {@code null} unless the fence makes it. */
	private static Call locate(String method) {
		List<StackFrame> stack = STACK
			.walk((frames) -> frames.takeWhile((frame) -> frame.getDeclaringClass() != FenceFailureTests.class)
				.filter((frame) -> frame.getDeclaringClass().getPackageName().startsWith("io.quorumlock"))
				.toList());
		if (stack.stream()
			.noneMatch((frame) -> frame.getDeclaringClass() == TransactionFence.class
					|| frame.getDeclaringClass() == DataSourceCleanup.class)) {
			return null;
		}
		return new Call(method,
				stack.stream()
					.limit(SITE_DEPTH)
					.map((frame) -> frame.getClassName() + frame.getByteCodeIndex())
					.toList());
	}

	private Object invoke(Object target, Method method, Object[] values) throws Throwable {
		String name = method.getName();
		if (target instanceof Connection && name.equals("close")) {
			this.borrowed--;
			return null;
		}
		if (name.startsWith("execute")) {
			this.inTransaction = !this.connection.getAutoCommit();
		}
		else if (name.equals("commit") || name.equals("rollback")
				|| (name.equals("setAutoCommit") && (Boolean) values[0])) {
			this.inTransaction = false;
		}
		try {
			return method.invoke(target, values);
		}
		catch (InvocationTargetException ex) {
			throw ex.getCause();
		}
	}

	/** A call of a JDBC method, and the place in the code that makes it. */
	record Call(String method, List<String> site) {
	}

	/** How a call fails. Only with a lost answer has the call had its effect. */
	enum Fault {

		CHECKED, UNCHECKED, ERROR, LOST_ANSWER;

		void raise() throws SQLException {
			switch (this) {
				case UNCHECKED -> throw new IllegalStateException("on purpose");
				case ERROR -> throw new AbstractMethodError("on purpose");
				default -> throw new SQLException("on purpose");
			}
		}

	}

}
