package io.quorumlock.portable.table;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

import io.quorumlock.log.Loggers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * A connection in auto-commit mode at {@code READ COMMITTED}, with its prepared
 * statements. That level is enough for statements on single rows, and the higher levels
 * make databases refuse statements that do not conflict.
 */
final class SqlSession {

	private static final Logger logger = Loggers.get(SqlSession.class);

	private static final int ISOLATION = Connection.TRANSACTION_READ_COMMITTED;

	/** How often a statement is sent if the database keeps rolling it back. */
	private static final int MAX_TRIES = 50;

	private final Map<String, PreparedStatement> statements = new HashMap<>();

	private final Connection connection;

	private final boolean mayKeep;

	private boolean hadAutoCommit = true;

	private int formerIsolation = ISOLATION;

	/** Guards a borrowed connection against an abort after it was returned. */
	private volatile boolean hasEnded;

	private SqlSession(ConnectionProvider.Provided provided) {
		this.connection = provided.connection();
		this.mayKeep = provided.mayKeep();
	}

	/**
	 * Prepares a connection, or closes it if that fails.
	 * @param usualIsolation the {@link #formerIsolation()} of an earlier connection,
	 * which saves a round trip, or {@code null}
	 */
	static SqlSession begin(ConnectionProvider.Provided provided, @Nullable Integer usualIsolation)
			throws SQLException {
		SqlSession session = new SqlSession(provided);
		try {
			session.prepare(usualIsolation);
			return session;
		}
		catch (SQLException | RuntimeException ex) {
			session.end();
			throw ex;
		}
	}

	private void prepare(@Nullable Integer usualIsolation) throws SQLException {
		this.hadAutoCommit = this.connection.getAutoCommit();
		if (!this.hadAutoCommit) {
			this.connection.setAutoCommit(true);
		}
		int isolation = (usualIsolation != null) ? usualIsolation : this.connection.getTransactionIsolation();
		if (isolation != ISOLATION && this.connection.getMetaData().supportsTransactionIsolationLevel(ISOLATION)) {
			this.formerIsolation = isolation;
			isolate(ISOLATION);
		}
	}

	private void isolate(int level) throws SQLException {
		this.connection.setTransactionIsolation(level);
		if (product().startsWith("Firebird")) {
			// With useFirebirdAutocommit, a transaction keeps its level and its snapshot
			// until this mode changes
			this.connection.setAutoCommit(false);
			this.connection.setAutoCommit(true);
		}
	}

	/**
	 * Returns the next power of four, so that a few statements serve for lists of any
	 * size.
	 */
	static int roundedSize(int size) {
		int rounded = 1;
		while (rounded < size) {
			rounded *= 4;
		}
		return rounded;
	}

	boolean mayKeep() {
		return this.mayKeep;
	}

	/** Returns the level to which the connection has to be set back. */
	int formerIsolation() {
		return this.formerIsolation;
	}

	String product() throws SQLException {
		return String.valueOf(this.connection.getMetaData().getDatabaseProductName());
	}

	/** Runs a statement that is not worth keeping. */
	void execute(String sql) throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			statement.execute(sql);
		}
	}

	/** Runs a statement, and returns the number of rows that the driver reports. */
	int update(String sql, List<?> parameters) throws SQLException {
		return run(sql, parameters, PreparedStatement::executeUpdate);
	}

	/** Runs a statement for each list of parameters, as one JDBC batch. */
	int[] updateAll(String sql, List<? extends List<?>> parameters) throws SQLException {
		PreparedStatement statement = statement(sql);
		try {
			for (List<?> each : parameters) {
				bind(statement, each);
				statement.addBatch();
			}
			return statement.executeBatch();
		}
		catch (SQLException ex) {
			// Drivers differ in what they leave of a batch that has failed
			this.statements.remove(sql);
			quietly(statement::close);
			throw ex;
		}
	}

	/** Runs a query, and returns at most the given number of rows. */
	<T> List<T> query(String sql, List<?> parameters, int limit, Step<ResultSet, T> mapper) throws SQLException {
		return query(sql, parameters, limit, false, mapper);
	}

	/**
	 * Runs a query, and returns at most the given number of rows.
	 * @param mayFindMany whether the driver has to tell the server the limit, which costs
	 * SQL Server a round trip
	 */
	<T> List<T> query(String sql, List<?> parameters, int limit, boolean mayFindMany, Step<ResultSet, T> mapper)
			throws SQLException {
		return run(sql, parameters, (statement) -> {
			if (mayFindMany) {
				statement.setMaxRows(limit);
			}
			statement.setFetchSize(limit);
			List<T> rows = new ArrayList<>();
			try (ResultSet result = statement.executeQuery()) {
				while (result.next() && rows.size() < limit) {
					rows.add(mapper.apply(result));
				}
			}
			return rows;
		});
	}

	/** Runs queries in one transaction at {@code REPEATABLE READ}. */
	<T> T inSnapshot(Step<SqlSession, T> queries) throws SQLException {
		T result;
		try {
			this.connection.setAutoCommit(false);
			this.connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
			result = queries.apply(this);
		}
		catch (SQLException | RuntimeException ex) {
			// Only the first failure tells whether the connection is lost
			quietly(this::endSnapshot);
			throw ex;
		}
		endSnapshot();
		return result;
	}

	private void endSnapshot() throws SQLException {
		this.connection.commit();
		this.connection.setTransactionIsolation(ISOLATION);
		this.connection.setAutoCommit(true);
	}

	private <T> T run(String sql, List<?> parameters, Step<PreparedStatement, T> step) throws SQLException {
		for (int tries = 1;; tries++) {
			PreparedStatement statement = statement(sql);
			try {
				bind(statement, parameters);
				return step.apply(statement);
			}
			catch (SQLException ex) {
				if (!SqlFailures.isRolledBack(ex) || tries == MAX_TRIES) {
					this.statements.remove(sql);
					quietly(statement::close);
					throw ex;
				}
			}
		}
	}

	private PreparedStatement statement(String sql) throws SQLException {
		PreparedStatement statement = this.statements.get(sql);
		if (statement == null) {
			statement = this.connection.prepareStatement(sql);
			this.statements.put(sql, statement);
		}
		return statement;
	}

	private static void bind(PreparedStatement statement, List<?> parameters) throws SQLException {
		for (int i = 0; i < parameters.size(); i++) {
			Object value = parameters.get(i);
			if (value instanceof byte[] bytes) {
				statement.setBytes(i + 1, bytes);
			}
			else if (value instanceof Long number) {
				statement.setLong(i + 1, number);
			}
			else {
				statement.setString(i + 1, (String) value);
			}
		}
	}

	/** Closes the connection. A borrowed connection gets its settings back first. */
	void end() {
		if (!this.mayKeep) {
			this.statements.values().forEach((statement) -> quietly(statement::close));
			if (this.formerIsolation != ISOLATION) {
				quietly(() -> isolate(this.formerIsolation));
			}
			if (!this.hadAutoCommit) {
				quietly(() -> this.connection.setAutoCommit(false));
			}
		}
		this.hasEnded = true;
		quietly(this.connection::close);
	}

	/** Cuts the connection while another thread waits for an answer on it. */
	void abort() {
		if (!this.hasEnded) {
			quietly(() -> this.connection.abort(Runnable::run));
		}
	}

	private static void quietly(Action action) {
		try {
			action.run();
		}
		catch (SQLException | RuntimeException | LinkageError ex) {
			// The message may contain a password
			logger.trace("A connection or a statement could not be closed: {}", ex.getClass().getName());
		}
	}

	interface Step<A, T> {

		T apply(A argument) throws SQLException;

	}

	private interface Action {

		void run() throws SQLException;

	}

}
