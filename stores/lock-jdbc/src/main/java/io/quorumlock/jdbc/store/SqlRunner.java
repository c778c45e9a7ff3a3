package io.quorumlock.jdbc.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import org.jspecify.annotations.Nullable;

/**
 * Runs SQL on the connection for lock operations. It adapts each statement to the
 * database and the table prefix, and keeps prepared statements for reuse. One thread at a
 * time uses it, on a connection in auto-commit mode.
 */
final class SqlRunner {

	final Connection connection;

	final Dialect dialect;

	final String prefix;

	private final Map<String, SqlCall> prepared = new HashMap<>();

	private @Nullable SqlCall preparedOnce;

	/** The query to send before each statement, if any. */
	private String preamble = "";

	private int timeoutSeconds;

	private boolean isBoundToSession;

	SqlRunner(Connection connection, Dialect dialect, String prefix) {
		this.connection = connection;
		this.dialect = dialect;
		this.prefix = prefix;
	}

	/**
	 * Limits the lock waits of the PostgreSQL statements that are prepared from now on,
	 * without a setting that outlasts them. The server enforces the limit, because some
	 * proxies lose the request with which the driver ends a statement. The driver's
	 * timeout remains for {@code preferQueryMode=simple}, which sends the setting in a
	 * transaction of its own, and for a driver that cannot run two queries together.
	 */
	void limitEachStatement(int millis) {
		if (PostgresDriver.joinsQueries(this.connection)) {
			this.preamble = "select set_config('lock_timeout', '" + millis + "', true); ";
		}
		this.timeoutSeconds = millis / 1000 + 1;
	}

	/**
	 * Makes the name of a MySQL or MariaDB server null in all later statements, unless
	 * they run in the present session. No incarnation is then present for them, so they
	 * grant and renew nothing.
	 */
	void bindToSession() throws SQLException {
		prepare("set @quorum_session = 1").execute();
		this.isBoundToSession = true;
	}

	/** Runs statements in one transaction, which is committed only if they succeed. */
	boolean inTransaction(Steps steps) throws SQLException {
		this.connection.setAutoCommit(false);
		boolean succeeded = false;
		try {
			succeeded = steps.succeed();
		}
		finally {
			if (succeeded) {
				this.connection.commit();
			}
			else {
				this.connection.rollback();
			}
			this.connection.setAutoCommit(true);
		}
		return succeeded;
	}

	/** Returns a lock name as this database stores it. */
	String column(String name) throws SQLException {
		return NameColumnCodec.of(name, this.connection);
	}

	/** Returns those of some tables, without their prefix, that are not ours. */
	List<String> foreignTables(List<String> suffixes) throws SQLException {
		return ForeignTableFinder.find(this.connection, this.dialect, this.prefix, suffixes);
	}

	boolean isTrue(String condition, Object... values) throws SQLException {
		try (ResultSet row = prepare("select " + condition, values).executeQuery()) {
			return row.next() && row.getBoolean(1);
		}
	}

	/**
	 * Returns whether a statement has changed a row. A broken constraint counts as no
	 * change.
	 */
	boolean change(String statement, @Nullable Object... values) throws SQLException {
		try {
			return prepare(statement, values).executeUpdate() > 0;
		}
		catch (SQLException ex) {
			if (PlainSql.breaksConstraint(ex)) {
				return false;
			}
			throw ex;
		}
	}

	/**
	 * Returns whether a failure is a timeout, a conflict or a lost connection, and so
	 * does not show that the server refuses the statement.
	 */
	static boolean isTransient(SQLException failure) {
		return LockedRowTracker.isTimeout(failure) || LockedRowTracker.isConflict(failure)
				|| String.valueOf(failure.getSQLState()).startsWith("08");
	}

	/** A statement as it is sent to this database. */
	String sql(String statement) {
		String sql = Schema.withPrefix(this.prefix, this.dialect.adapt(statement));
		return this.isBoundToSession ? sql.replace("@@hostname", "if(@quorum_session is null, null, @@hostname)") : sql;
	}

	/** Prepares a statement, or takes the one that was prepared before. */
	SqlCall prepare(String statement, @Nullable Object... values) throws SQLException {
		SqlCall known = this.prepared.get(statement);
		if (known == null) {
			known = create(statement);
			this.prepared.put(statement, known);
		}
		return bind(known, values);
	}

	/**
	 * Prepares a statement that stays open only until the next call of this method. The
	 * texts that depend on the number of names are too many and too large to cache.
	 */
	SqlCall prepareOnce(String statement, @Nullable Object... values) throws SQLException {
		if (this.preparedOnce != null) {
			this.preparedOnce.statement().close();
		}
		this.preparedOnce = create(statement);
		return bind(this.preparedOnce, values);
	}

	private SqlCall create(String statement) throws SQLException {
		PreparedStatement created = this.connection.prepareStatement(this.preamble + sql(statement));
		// A driver may have a limit for all its statements
		created.setMaxRows(0);
		if (this.timeoutSeconds > 0) {
			created.setQueryTimeout(this.timeoutSeconds);
		}
		return new SqlCall(created, !this.preamble.isEmpty());
	}

	private static SqlCall bind(SqlCall call, @Nullable Object[] values) throws SQLException {
		for (int i = 0; i < values.length; i++) {
			call.statement().setObject(i + 1, values[i]);
		}
		return call;
	}

	/** The statements of a transaction. */
	interface Steps {

		boolean succeed() throws SQLException;

	}

}
