package io.quorumlock.jdbc.fence;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.PlainSql;
import io.quorumlock.jdbc.store.PostgresDriver;
import io.quorumlock.sql.ConnectionUrls;
import org.jspecify.annotations.Nullable;

/**
 * Finds the sessions that keep one transaction waiting at the {@link Fence}, and
 * describes each with the statement that ends it. PostgreSQL shows them to every user.
 * MySQL and MariaDB show them only to a user with the privilege {@code PROCESS}.
 * <p>
 * A session that is itself waiting at the fence is never named, because ending it would
 * free nothing. Thread-safe.
 */
public final class FenceBlockerFinder {

	/** The start of a transaction is null if its session belongs to another user. */
	private static final String POSTGRESQL_SESSIONS = "select concat('session ', pid, ' of ', "
			+ "coalesce(nullif(application_name, ''), usename), ', in a transaction since ' || xact_start, "
			+ "', which ''select pg_terminate_backend(', pid, ')'' ends') from pg_stat_activity "
			+ "where not coalesce(wait_event_type = 'Lock' and query ilike ?, false) and ";

	/** Follows the queue, because a waiter is blocked by the waiter ahead of it. */
	private static final String POSTGRESQL_BLOCKING = "pid in (with recursive b (pid) as "
			+ "(select unnest(pg_blocking_pids(?)) union select unnest(pg_blocking_pids(b.pid)) "
			+ "from b join pg_stat_activity a on a.pid = b.pid where a.query ilike ?) select pid from b)";

	private static final String POSTGRESQL_POSSIBLE = "pid <> pg_backend_pid() and datname = current_database() "
			+ "and coalesce(xact_start < clock_timestamp() - ? * interval '1 millisecond', true) "
			+ "and pid in (select l.pid from pg_locks l join pg_class c on c.oid = l.relation "
			+ "where l.granted and l.mode <> 'AccessShareLock' and c.relname = lower(?))";

	private static final String MYSQL_SESSIONS = "select concat('session ', p.id, ' of ', p.user, ' at ', p.host, "
			+ "', in a transaction since ', t.trx_started, ', which ''kill ', p.id, ''' ends') "
			+ "from information_schema.innodb_trx t join information_schema.processlist p "
			+ "on p.id = t.trx_mysql_thread_id where t.trx_lock_structs > 0 "
			+ "and not (t.trx_state = 'LOCK WAIT' and coalesce(t.trx_query, '') like ?) and ";

	/** Recognizes the waiter by its statement, as a proxy hides the id of its session. */
	private static final String MYSQL_BLOCKING = "t.trx_id in (select l.blocking_%2$s from %1$s l "
			+ "join information_schema.innodb_trx w on w.trx_id = l.requesting_%2$s "
			+ "where w.trx_query like ? and instr(cast(w.trx_query as binary), cast(? as binary)) > 0)";

	private static final String MYSQL_POSSIBLE = "p.id <> connection_id() and p.db = database() and p.time >= ?";

	/** The error of MySQL for a table that the user may not read. */
	private static final int TABLE_DENIED = 1142;

	private final Fence fence;

	private final Connection waiting;

	private final Dialect dialect;

	private final String url;

	FenceBlockerFinder(Fence fence, Connection waiting, Dialect dialect) throws SQLException {
		this.fence = fence;
		this.waiting = waiting;
		this.dialect = dialect;
		this.url = ConnectionUrls.of(waiting);
	}

	/** Returns whether a statement has exceeded a query timeout or a lock timeout. */
	public static boolean isTimeout(SQLException failure) {
		return failure instanceof SQLTimeoutException || switch (String.valueOf(failure.getSQLState())) {
			case "57014", "55P03", "70100" -> true;
			case "HY000", "40001" -> failure.getErrorCode() == 1205;
			default -> false;
		};
	}

	/**
	 * Describes the sessions that block the transaction, by asking on another connection.
	 * The list is empty if the database does not tell, as behind a pooler of PostgreSQL.
	 * @param name the stored name of the first row that the transaction enters
	 */
	public List<String> blocking(Connection other, String name) throws SQLException {
		if (Dialect.of(other) != this.dialect) {
			return List.of();
		}
		String quoted = "'" + name + "'";
		try {
			return switch (this.dialect) {
				case POSTGRESQL -> sessions(other, POSTGRESQL_BLOCKING, PostgresDriver.of(this.waiting).getBackendPID(),
						mentionsTable());
				case MYSQL -> sessions(other,
						MYSQL_BLOCKING.formatted("performance_schema.data_lock_waits", "engine_transaction_id"),
						mentionsTable(), quoted);
				case MARIADB ->
					sessions(other, MYSQL_BLOCKING.formatted("information_schema.innodb_lock_waits", "trx_id"),
							mentionsTable(), quoted);
				case H2 -> List.of();
			};
		}
		catch (SQLException ex) {
			if (this.dialect == Dialect.MYSQL && ex.getErrorCode() == TABLE_DENIED) {
				return List.of();
			}
			throw ex;
		}
	}

	/**
	 * Describes the sessions that may block the transaction, or may have blocked it. On
	 * PostgreSQL, they use a fence table in a transaction that is older than the wait. On
	 * MySQL and MariaDB, they have locked any row, and have stood still for that long.
	 * The row cannot tell more, because it is invisible if the former holder has inserted
	 * it.
	 * @param connection another connection, or the transaction's own after the wait
	 */
	public List<String> possible(Connection connection, Duration waited) throws SQLException {
		// A router may have led another connection to another database
		if (this.dialect == Dialect.H2
				|| !withoutOptions(ConnectionUrls.of(connection)).equals(withoutOptions(this.url))) {
			return List.of();
		}
		return (this.dialect == Dialect.POSTGRESQL)
				? sessions(connection, POSTGRESQL_POSSIBLE, waited.toMillis(), table())
				: sessions(connection, MYSQL_POSSIBLE, waited.toSeconds());
	}

	/**
	 * Returns a sentence on how to find the sessions by hand, or {@code null} on H2.
	 */
	public @Nullable String searchAdvice() {
		return switch (this.dialect) {
			case POSTGRESQL -> "While a call waits, 'select pg_blocking_pids(pid) from pg_stat_activity' shows the "
					+ "blocking session, and 'select pg_terminate_backend(<pid>)' ends it";
			case MYSQL, MARIADB -> "While a call waits, an administrator gets the statement that ends the blocking "
					+ "session with \"select sql_kill_blocking_connection from sys.innodb_lock_waits where "
					+ "locked_table like '" + mentionsTable() + "'\". The library can name that session if its user "
					+ "has the privilege 'process'"
					+ ((this.dialect == Dialect.MYSQL) ? " and may read 'performance_schema.data_lock_waits'" : "");
			case H2 -> null;
		};
	}

	/** Returns the server setting that ends idle sessions, or {@code null} on H2. */
	public @Nullable String setting() {
		return switch (this.dialect) {
			case POSTGRESQL -> "idle_in_transaction_session_timeout";
			case MARIADB -> "idle_transaction_timeout";
			case MYSQL -> "wait_timeout";
			case H2 -> null;
		};
	}

	private String table() {
		String table = this.fence.named("lock_fence");
		return table.substring(table.indexOf('.') + 1);
	}

	private String mentionsTable() {
		return "%" + table() + "%";
	}

	private static String withoutOptions(String url) {
		int options = url.indexOf('?');
		return (options < 0) ? url : url.substring(0, options);
	}

	private List<String> sessions(Connection connection, String condition, Object... values) throws SQLException {
		String sql = (this.dialect == Dialect.POSTGRESQL) ? POSTGRESQL_SESSIONS + condition + " order by xact_start"
				: MYSQL_SESSIONS + condition + " order by t.trx_started";
		try (PreparedStatement statement = connection.prepareStatement(sql)) {
			PlainSql.bind(statement, Stream.concat(Stream.of(mentionsTable()), Stream.of(values)).toList());
			return PlainSql.readAll(statement.executeQuery(), (row) -> row.getString(1));
		}
	}

}
