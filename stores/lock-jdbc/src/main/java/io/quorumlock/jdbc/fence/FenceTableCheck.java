package io.quorumlock.jdbc.fence;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.List;

import io.quorumlock.jdbc.fence.Fence.State;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.ForeignTableException;
import io.quorumlock.jdbc.store.PlainSql;
import io.quorumlock.jdbc.store.PrimaryKeyCheck;
import io.quorumlock.sql.ConnectionUrls;

/**
 * The fence check of one transaction in one table of the {@link Fence}. It runs
 * statements that call the table {@code lock_fence}.
 *
 * @param fence the fence to which the table belongs
 * @param table the real name of the table
 * @param connection the connection of the transaction
 * @param dialect the dialect of the connection
 * @param state what the transaction has done so far
 * @param seconds the limit for each statement, or 0 for none
 */
record FenceTableCheck(Fence fence, String table, Connection connection, Dialect dialect, State state, int seconds) {

	/** The savepoint between raising the tokens and the work of a new transaction. */
	static final String BEGINNING = "begun_under_lock";

	static final String SET_SAVEPOINT = "savepoint " + BEGINNING;

	FenceTableCheck(Fence fence, String table, Connection connection, State state, int seconds) throws SQLException {
		this(fence, table, connection, Dialect.of(connection), state, seconds);
	}

	/** Sets the savepoint if the transaction is new, and returns {@code true}. */
	boolean setSavepoint() throws SQLException {
		if (this.state == State.NEW) {
			PlainSql.execute(this.connection, SET_SAVEPOINT);
		}
		return true;
	}

	/** Commits, and keeps the schema and the role of the tenant. */
	void commit() throws SQLException {
		PostgresTenant tenant = (this.dialect == Dialect.POSTGRESQL) ? PostgresTenant.of(this.connection) : null;
		this.connection.commit();
		if (tenant != null) {
			tenant.restore(this.connection);
		}
	}

	/** Returns the first column of each row that a query finds. */
	List<Long> query(String sql, List<Object> values) throws SQLException {
		return run(sql, values, false,
				(statement) -> PlainSql.readAll(statement.getResultSet(), (row) -> row.getLong(1)));
	}

	/** Returns the update count of a statement. */
	int change(String sql, List<Object> values) throws SQLException {
		return run(sql, values, true, Statement::getUpdateCount);
	}

	/** Runs a statement, which may have a savepoint ahead of it, and reads its result. */
	private <T> T run(String sql, List<Object> values, boolean isChange, Result<T> result) throws SQLException {
		String savepoint = sql.startsWith("savepoint") ? sql.substring(0, sql.indexOf(';') + 1) : "";
		String own = sql.substring(savepoint.length()).replace("lock_fence", this.table);
		boolean isLimitedOnPostgres = this.dialect == Dialect.POSTGRESQL && this.seconds > 0;
		String url = isLimitedOnPostgres ? ConnectionUrls.of(this.connection) : "";
		boolean clientLimits = isLimitedOnPostgres
				&& this.fence.waitModes().limitsOnClient(url, this.connection, this.state, this.seconds);
		boolean serverLimits = isLimitedOnPostgres && !clientLimits;
		boolean autoCommit = serverLimits && this.connection.getAutoCommit();
		// The savepoint comes first, so that a return to it also restores the timeouts
		try (PreparedStatement statement = this.connection.prepareStatement(
				savepoint + (serverLimits ? PostgresTimeouts.around(own, this.seconds, autoCommit) : own))) {
			PlainSql.bind(statement, values);
			if (clientLimits) {
				executeWithCancel(statement, url);
			}
			else {
				// With auto-commit, the driver may send each part as a transaction
				execute(statement, (serverLimits && !autoCommit) ? 0 : this.seconds, isChange);
			}
			if (!savepoint.isEmpty()) {
				statement.getMoreResults();
			}
			if (serverLimits) {
				statement.getMoreResults();
			}
			return result.read(statement);
		}
		catch (SQLException ex) {
			throw PrimaryKeyCheck.explainForFence(this.table, ForeignTableException.explain(this.table, ex));
		}
	}

	private void executeWithCancel(PreparedStatement statement, String url) throws SQLException {
		boolean hasOutrunCancel;
		try {
			hasOutrunCancel = ClientTimeout.execute(statement, this.seconds);
		}
		catch (SQLException ex) {
			if (ClientTimeout.hasGivenUp(ex)) {
				this.fence.waitModes().doubt(url);
			}
			throw ex;
		}
		if (hasOutrunCancel) {
			// A proxy may still deliver the request, to a statement of the application
			this.fence.waitModes().doubt(url);
			this.connection.abort(Runnable::run);
			throw new SQLTimeoutException("The wait has outlasted its cancel request, so the connection was closed",
					"08006");
		}
	}

	private void execute(PreparedStatement statement, int limit, boolean isChange) throws SQLException {
		if (this.dialect == Dialect.MARIADB) {
			ClientTimeout.execute(statement, limit);
			return;
		}
		// See H2LockTimeout
		if (this.dialect != Dialect.H2) {
			statement.setQueryTimeout(limit);
		}
		if (isChange && this.dialect == Dialect.MYSQL) {
			// With execute(), the driver first asks the server whether it may write
			statement.executeUpdate();
		}
		else {
			statement.execute();
		}
	}

	@FunctionalInterface
	private interface Result<T> {

		T read(Statement statement) throws SQLException;

	}

}
