package io.quorumlock.spring.datasource;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.quorumlock.node.NodeProblem;
import org.jspecify.annotations.Nullable;

import org.springframework.core.NestedExceptionUtils;

/**
 * Recognizes a {@code DataSource} that provides connections, but does not pass the
 * library's statements on to the database. ShardingSphere parses each statement, and
 * Atomikos demands a JTA transaction. Waiting does not cure that.
 * <p>
 * Such failures have no type or SQL state in common. What they share is their origin: a
 * call for a statement has failed without having reached a driver.
 */
public final class UnsupportedDataSourceDetector {

	private static final Set<String> STATEMENT_METHODS = Set.of("createStatement", "prepareStatement", "execute",
			"executeQuery", "executeUpdate", "unwrap");

	private static final List<String> LIBRARY = List.of("io.quorumlock.jdbc.", "io.quorumlock.spring.datasource.");

	private static final List<String> JDK = List.of("java.", "jdk.internal.");

	private static final List<String> DRIVERS = List.of("org.postgresql.", "com.mysql.", "org.mariadb.", "org.h2.");

	/** These pools refuse a statement only if its connection was closed. */
	private static final List<String> POOLS = List.of("com.zaxxer.", "org.apache.tomcat.", "org.apache.commons.dbcp2.",
			"com.mchange.", "com.alibaba.druid.pool.");

	private UnsupportedDataSourceDetector() {
	}

	/** Returns the problem with its remedy, or {@code null} for any other failure. */
	public static @Nullable NodeProblem problemOf(Throwable failure) {
		String reason = reasonOf(failure);
		return (reason == null) ? null
				: new NodeProblem(NodeProblem.Kind.REFUSED,
						reason + "; set 'lock.jdbc.url', 'lock.jdbc.username' and 'lock.jdbc.password' to connect to "
								+ "the database directly, and set 'lock.fence-transactions' to false");
	}

	/**
	 * Returns who has refused a statement and why, or {@code null} for any other failure.
	 * The wrapper's message is left out, because it may contain secrets.
	 */
	public static @Nullable String reasonOf(Throwable failure) {
		Throwable root = NestedExceptionUtils.getMostSpecificCause(failure);
		List<StackTraceElement> calls = Stream.of(root.getStackTrace())
			.takeWhile((call) -> !isIn(LIBRARY, call))
			.filter((call) -> !isIn(JDK, call))
			.toList();
		if (calls.isEmpty() || !STATEMENT_METHODS.contains(calls.get(calls.size() - 1).getMethodName())
				|| isIn(POOLS, calls.get(0)) || calls.stream().anyMatch((call) -> isIn(DRIVERS, call))
				|| ConnectFailure.of(failure) != ConnectFailure.LASTING) {
			return null;
		}
		if (String.valueOf(root.getMessage()).contains("localTransactionMode")) {
			return "Atomikos refuses statements outside of a JTA transaction while its 'localTransactionMode' is off";
		}
		boolean isSharded = calls.stream().anyMatch((call) -> call.getClassName().contains(".shardingsphere."));
		String state = (failure instanceof SQLException sql && sql.getSQLState() != null)
				? ", SQL state " + sql.getSQLState() : "";
		return (isSharded ? "ShardingSphere" : "the DataSource") + " refuses the statements for locks before they "
				+ "reach the database (" + root.getClass().getName() + state + ")";
	}

	private static boolean isIn(List<String> packages, StackTraceElement call) {
		return packages.stream().anyMatch(call.getClassName()::startsWith);
	}

}
