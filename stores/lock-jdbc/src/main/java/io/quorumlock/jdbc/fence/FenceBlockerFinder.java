package io.quorumlock.jdbc.fence;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.List;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.PlainSql;
import io.quorumlock.jdbc.store.PostgresDriver;
import org.jspecify.annotations.Nullable;

/**
 * Finds the sessions that keep a transaction waiting at the {@link Fence}. Only
 * PostgreSQL shows them to an ordinary user, so the lists are empty on other databases.
 */
public final class FenceBlockerFinder {

	/** The start of a transaction is null if its session belongs to another user. */
	private static final String SESSIONS = "select concat('session ', pid, ' of ', "
			+ "coalesce(nullif(application_name, ''), usename), ', in a transaction since ' || xact_start) "
			+ "from pg_stat_activity where ";

	private FenceBlockerFinder() {
	}

	/** Returns whether a statement has exceeded a query timeout or a lock timeout. */
	public static boolean isTimeout(SQLException failure) {
		return failure instanceof SQLTimeoutException || switch (String.valueOf(failure.getSQLState())) {
			case "57014", "55P03", "70100" -> true;
			case "HY000", "40001" -> failure.getErrorCode() == 1205;
			default -> false;
		};
	}

	/** Describes the sessions that block a connection, by asking on another one. */
	public static List<String> during(Connection waiting, Connection other) throws SQLException {
		return (Dialect.of(other) != Dialect.POSTGRESQL) ? List.of()
				: sessions(other, "pid = any(pg_blocking_pids(?))", PostgresDriver.of(waiting).getBackendPID());
	}

	/**
	 * Describes the sessions that may have blocked a connection whose wait is over: those
	 * that use a fence table in a transaction that is older than the wait. The row cannot
	 * tell more, because it is invisible if the former holder has inserted it.
	 */
	public static List<String> after(Fence fence, Connection connection, Duration waited) throws SQLException {
		if (Dialect.of(connection) != Dialect.POSTGRESQL) {
			return List.of();
		}
		String table = fence.named("lock_fence");
		return sessions(connection,
				"pid <> pg_backend_pid() and datname = current_database() "
						+ "and coalesce(xact_start < clock_timestamp() - ? * interval '1 millisecond', true) "
						+ "and pid in (select l.pid from pg_locks l join pg_class c on c.oid = l.relation "
						+ "where l.granted and l.mode <> 'AccessShareLock' and c.relname = lower(?))",
				waited.toMillis(), table.substring(table.indexOf('.') + 1));
	}

	/** Returns the server setting that ends idle sessions, or {@code null} on H2. */
	public static @Nullable String setting(Connection connection) throws SQLException {
		return switch (Dialect.of(connection)) {
			case POSTGRESQL -> "idle_in_transaction_session_timeout";
			case MARIADB -> "idle_transaction_timeout";
			case MYSQL -> "wait_timeout";
			case H2 -> null;
		};
	}

	private static List<String> sessions(Connection connection, String condition, Object... values)
			throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(SESSIONS + condition + " order by xact_start")) {
			PlainSql.bind(statement, List.of(values));
			return PlainSql.readAll(statement.executeQuery(), (row) -> row.getString(1));
		}
	}

}
