package io.quorumlock.jdbc.fence;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.ForeignTableException;
import io.quorumlock.jdbc.store.H2LockTimeout;
import io.quorumlock.jdbc.store.PlainSql;
import io.quorumlock.jdbc.store.PostgresAutosave;
import io.quorumlock.jdbc.store.RowMapper;

/**
 * A fence table on a connection that a {@link FenceSweep} has borrowed from the
 * application for one step. It runs statements that call the table {@code lock_fence}.
 * <p>
 * Each statement is a transaction of its own unless it runs {@link #inTransaction}, and
 * ends after about a second, so that a locked table does not keep the connection. The
 * isolation level of the pool has no effect: a query without a locking clause locks
 * nothing. Closing restores the connection.
 */
final class SweptTable implements AutoCloseable {

	private static final int SECONDS = 1;

	/**
	 * The server enforces the limits, because a pooler may lose a cancel request. The
	 * commit waits for no disk and no standby, as a lost deletion is simply repeated.
	 * None of these statements returns rows, because the driver confuses the columns of
	 * two queries if it has the option {@code prepareThreshold=-1}.
	 */
	private static final List<String> POSTGRESQL = List.of("set transaction isolation level read committed",
			"set local lock_timeout = '100ms'", "set local statement_timeout = '" + SECONDS + "s'",
			"set local synchronous_commit = off");

	/**
	 * The same without {@code set}, after which RDS Proxy may pin the session. The client
	 * limits the statement, and does not wait for a locked table at all.
	 */
	private static final List<String> POSTGRESQL_UNPINNED = List.of("begin isolation level read committed",
			"lock table lock_fence in row exclusive mode nowait");

	private final Connection connection;

	private final Dialect dialect;

	private final String name;

	private final boolean avoidsPinning;

	/** What precedes each statement on PostgreSQL. */
	private final List<String> preamble;

	private final boolean hadAutoCommit;

	private final H2LockTimeout h2Timeout;

	SweptTable(Connection connection, String name, boolean avoidsPinning) throws SQLException {
		this.connection = connection;
		this.dialect = Dialect.of(connection);
		this.name = name;
		this.avoidsPinning = avoidsPinning;
		this.preamble = avoidsPinning ? POSTGRESQL_UNPINNED : POSTGRESQL;
		this.hadAutoCommit = connection.getAutoCommit();
		this.h2Timeout = new H2LockTimeout(connection);
	}

	/** Prepares the connection. Close this object even if that fails. */
	void open() throws SQLException {
		// A rollback must not undo the statements that have set the connection up
		FenceSetupCommits.commit(this.connection);
		this.connection.setAutoCommit(this.dialect != Dialect.POSTGRESQL || this.avoidsPinning);
		if (this.dialect == Dialect.H2) {
			this.h2Timeout.lowerTo(SECONDS);
		}
	}

	Dialect dialect() {
		return this.dialect;
	}

	/** Returns whether the statements must not make RDS Proxy pin the session. */
	boolean avoidsPinning() {
		return this.avoidsPinning;
	}

	int majorVersion() throws SQLException {
		return this.connection.getMetaData().getDatabaseMajorVersion();
	}

	/** Returns the real name of the table. */
	String name() {
		return this.name;
	}

	/** Returns an expression for the age of a row, by the clock that has written it. */
	String ageInSeconds() {
		return switch (this.dialect) {
			case POSTGRESQL -> "cast(floor(extract(epoch from current_timestamp - raised_at)) as bigint)";
			// As numbers, the times do not depend on the time zone of the connection
			case MYSQL, MARIADB -> "cast(unix_timestamp() as signed) - cast(unix_timestamp(raised_at) as signed)";
			case H2 -> "datediff(second, raised_at, current_timestamp)";
		};
	}

	/** Returns the condition that a row may be deleted. */
	String isOld() {
		long seconds = FenceSweep.RETENTION.toSeconds();
		return (this.dialect == Dialect.POSTGRESQL) ? "raised_at < current_timestamp - interval '" + seconds + " s'"
				: ageInSeconds() + " > " + seconds;
	}

	/**
	 * Adds a row, and returns {@code false} if it exists. On PostgreSQL, it fails while
	 * the table lacks its key, as it does during a restore.
	 */
	boolean insert(String row, long token) throws SQLException {
		String into = " into lock_fence (name, token) values (?, ?)";
		try {
			return change(switch (this.dialect) {
				case POSTGRESQL -> "insert" + into + " on conflict (name) do nothing";
				case MYSQL, MARIADB -> "insert ignore" + into;
				case H2 -> "insert" + into;
			}, List.of(row, token)) > 0;
		}
		catch (SQLException ex) {
			if (this.dialect == Dialect.H2 && PlainSql.breaksConstraint(ex)) {
				return false;
			}
			throw ex;
		}
	}

	int change(String sql, List<?> values) throws SQLException {
		try (PreparedStatement statement = prepare(sql)) {
			execute(statement, values);
			return statement.getUpdateCount();
		}
	}

	<T> List<T> query(String sql, List<?> values, RowMapper<T> mapper) throws SQLException {
		try (PreparedStatement statement = prepare(sql)) {
			execute(statement, values);
			return PlainSql.readAll(statement.getResultSet(), mapper);
		}
	}

	/** Not for PostgreSQL. After a failure, {@link #close} rolls the work back. */
	void inTransaction(Work work) throws SQLException {
		this.connection.setAutoCommit(false);
		work.run();
		this.connection.commit();
		this.connection.setAutoCommit(true);
	}

	private PreparedStatement prepare(String sql) throws SQLException {
		// With the commit in the same round trip, a frozen instance keeps no row locked
		String all = (this.dialect == Dialect.POSTGRESQL) ? String.join("; ", this.preamble) + "; " + sql + "; commit"
				: sql;
		return this.connection.prepareStatement(all.replace("lock_fence", this.name));
	}

	@SuppressWarnings("try")
	private void execute(PreparedStatement statement, List<?> values) throws SQLException {
		// A cursor would not outlast the commit
		statement.setFetchSize(0);
		PlainSql.bind(statement, values);
		try (PostgresAutosave ignored = PostgresAutosave.suspend(this.connection, this.dialect)) {
			if (this.dialect.isMySqlOrMariaDb()) {
				ClientTimeout.execute(statement, SECONDS);
			}
			else if (this.dialect == Dialect.POSTGRESQL && this.avoidsPinning) {
				executeInOwnTransaction(statement);
			}
			else {
				statement.execute();
			}
		}
		catch (SQLException ex) {
			throw ForeignTableException.explain(this.name, ex);
		}
		if (this.dialect == Dialect.POSTGRESQL) {
			for (int skipped = 0; skipped < this.preamble.size(); skipped++) {
				statement.getMoreResults();
			}
		}
	}

	/** With auto-commit, the driver does not end a transaction that has failed. */
	private void executeInOwnTransaction(PreparedStatement statement) throws SQLException {
		try {
			ClientTimeout.execute(statement, SECONDS);
		}
		catch (SQLException | RuntimeException | Error ex) {
			try {
				PlainSql.execute(this.connection, "rollback");
			}
			catch (SQLException also) {
				ex.addSuppressed(also);
			}
			throw ex;
		}
	}

	@Override
	public void close() throws SQLException {
		try {
			restore();
		}
		catch (SQLException | RuntimeException | Error ex) {
			// Once more, because not every pool resets a connection that comes back
			restore();
			throw ex;
		}
	}

	private void restore() throws SQLException {
		this.h2Timeout.close();
		FenceSetupCommits.rollBack(this.connection);
		this.connection.setAutoCommit(this.hadAutoCommit);
	}

	/** The statements of one transaction. */
	@FunctionalInterface
	interface Work {

		void run() throws SQLException;

	}

}
