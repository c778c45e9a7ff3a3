package io.quorumlock.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.Fence;
import io.quorumlock.jdbc.store.Instances;
import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.LockedRows;
import io.quorumlock.jdbc.store.Request;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.jdbc.store.SqlLeaseTables;
import io.quorumlock.jdbc.store.UnknownFormatException;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.connection.FailureLog;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A connection on which a node runs operations. It belongs to the thread that waits for
 * the database.
 */
final class JdbcConnection implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(JdbcConnection.class);

	/** On PostgreSQL and H2, so many waits for a lock take five seconds. */
	private static final int MAX_TRIES = 20;

	/** Servers and firewalls cut connections that are idle for long. */
	private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(5);

	private final Connection connection;

	private final long number;

	private final Dialect dialect;

	private final SqlLeaseTables tables;

	private final LeaseStore store;

	private final LockedRows lockedRows;

	private final Fence fence;

	private final Instances instances;

	private final Ticker ticker;

	private final Duration silence;

	private final FailureLog failures;

	private long usedAt;

	private boolean hasInstances;

	private JdbcConnection(Connection connection, long number, JdbcNodeSettings settings, Ticker ticker,
			FailureLog failures) throws SQLException {
		this.connection = connection;
		this.number = number;
		this.dialect = Dialect.of(connection);
		NodeRules rules = new NodeRules(settings.maxClockSkew(), settings.fenceRetention());
		this.tables = SqlLeaseTables.on(connection, this.dialect, settings.tablePrefix(), rules);
		this.store = new LeaseStore(this.tables, rules);
		this.lockedRows = new LockedRows(this.tables, ticker::nanos);
		this.fence = new Fence(settings.tablePrefix());
		this.instances = new Instances(connection, this.dialect, settings.tablePrefix());
		this.ticker = ticker;
		this.silence = settings.silence();
		this.failures = failures;
	}

	/**
	 * Connects, and creates the tables if they are missing.
	 * @param number the number of the connection, one for the first that was opened
	 * @throws UnusableTablesException if the tables are missing and cannot be created
	 * @throws UnknownFormatException if locks are kept in a format that this version does
	 * not know
	 */
	static JdbcConnection open(DataSource dataSource, long number, JdbcNodeSettings settings, Ticker ticker,
			FailureLog failures) throws SQLException {
		Connection opened = ConnectionOpener.open(dataSource, settings.silence());
		try {
			JdbcConnection result = new JdbcConnection(opened, number, settings, ticker, failures);
			result.requireTables(settings);
			result.findInstances(settings);
			result.tables.limitWaits(true);
			result.usedAt = ticker.nanos();
			return result;
		}
		catch (SQLException | RuntimeException ex) {
			opened.close();
			throw ex;
		}
	}

	private void requireTables(JdbcNodeSettings settings) throws SQLException {
		try {
			lookAtTables();
		}
		catch (SQLException ex) {
			if (DatabaseFailure.isForbidden(ex)) {
				throw UnusableTablesException.forbidden(grants(settings), ex);
			}
			if (!Schema.isMissing(ex)) {
				throw ex;
			}
			createTables(settings, ex);
		}
		this.tables.join(this.number > 1);
	}

	private String grants(JdbcNodeSettings settings) throws SQLException {
		return Schema.grants(this.dialect, settings.tablePrefix(), this.connection.getMetaData().getUserName());
	}

	/**
	 * Tables and privileges that were made for an earlier version are as good for locks.
	 */
	private void findInstances(JdbcNodeSettings settings) throws SQLException {
		try {
			try {
				this.instances.requireKnownFormats();
			}
			catch (SQLException ex) {
				if (!Schema.isMissing(ex) || !settings.createTables()) {
					throw ex;
				}
				Schema.run(this.connection, Schema.upgradeScript(this.dialect, settings.tablePrefix()));
				this.tables.adopt();
			}
			this.instances.requireWritable();
			this.hasInstances = true;
		}
		catch (UnknownFormatException ex) {
			throw ex;
		}
		catch (SQLException ex) {
			this.failures.failed(Level.DEBUG, "looking for the table of instances", ex);
			if (this.number == 1) {
				logger.info("The tables for locks are those of an earlier version. Locks work with them, but instances "
						+ "do not notice if one of them uses another store: run {} from the jar of lock-jdbc, and let "
						+ "this user read and write {}instance", Schema.upgradeFile(this.dialect),
						settings.tablePrefix());
			}
		}
	}

	@Nullable Instances instances() {
		return this.hasInstances ? this.instances : null;
	}

	private void lookAtTables() throws SQLException {
		this.tables.read(null, null);
		Long longestLease = this.tables.longestLeaseMillis();
		if (longestLease != null) {
			// Changes nothing, but fails if the database takes no writes
			this.tables.keepLongestLease(longestLease);
		}
		this.fence.requireTable(this.connection);
	}

	private void createTables(JdbcNodeSettings settings, SQLException missing) throws SQLException {
		String script = Schema.script(this.dialect, settings.tablePrefix());
		if (!settings.createTables()) {
			throw UnusableTablesException.missing(script, "this application may not create them", missing);
		}
		try {
			Schema.create(this.connection, this.dialect, settings.tablePrefix());
		}
		catch (SQLException ex) {
			try {
				// An instance that may create tables may just have done so
				lookAtTables();
			}
			catch (SQLException again) {
				throw UnusableTablesException.missing(script, "the database does not create them: "
						+ String.valueOf(ex.getMessage()).lines().findFirst().orElse(""), ex);
			}
		}
	}

	Dialect dialect() {
		return this.dialect;
	}

	boolean canListen() {
		return this.tables.canListen();
	}

	long number() {
		return this.number;
	}

	/**
	 * Whether the connection still works after a failure, however slow the database is.
	 */
	boolean isValid() throws SQLException {
		return ConnectionOpener.isValid(this.connection, this.silence);
	}

	/**
	 * Whether the connection can be used. One that has rested is tried first, but only
	 * for a second: a firewall may have dropped it, and if the database is merely slow, a
	 * new connection costs some round trips and fails nothing.
	 */
	boolean isAlive() throws SQLException {
		return this.ticker.nanos() - this.usedAt <= REST_NANOS || this.connection.isValid(1);
	}

	/**
	 * Answers requests, those on one name in order.
	 * @throws SQLException if the connection is of no more use; some of the operations
	 * may have had an effect
	 */
	void run(List<Request> requests) throws SQLException {
		new BatchRunner(this, this.store, this.lockedRows, this.failures, this.ticker, this.silence.dividedBy(2))
			.answer(requests);
		this.usedAt = this.ticker.nanos();
	}

	/** Runs other statements, again after a deadlock or a wait for a lock. */
	<T> T answer(Question<T> question) throws SQLException {
		for (int tries = 1;; tries++) {
			try {
				return question.ask(this);
			}
			catch (SQLException ex) {
				if (tries == MAX_TRIES || !(DatabaseFailure.isRolledBack(ex) || LockedRows.isTimeout(ex))) {
					throw ex;
				}
			}
		}
	}

	/** Notes that somebody waits for a name. From any thread. */
	void expectWaiter(String name) {
		this.store.expectWaiter(name);
	}

	/**
	 * Removes what nobody needs, a page at a time.
	 * @param after where the page begins, empty for the first one
	 */
	SqlLeaseTables.Purged purge(String after) throws SQLException {
		if (after.isEmpty()) {
			this.tables.purgeSessions();
		}
		return this.tables.purgeNames(after);
	}

	@Override
	public void close() {
		try (this.connection) {
			// It may go back to a pool
			this.tables.limitWaits(false);
		}
		catch (SQLException ex) {
			// It was lost before
		}
	}

	/** Ends the connection while it is in use. From any thread. */
	void abort() {
		try {
			this.connection.abort(Runnable::run);
		}
		catch (SQLException ex) {
			// It was lost before
		}
	}

	/** Statements that can be repeated. */
	interface Question<T> {

		T ask(JdbcConnection connection) throws SQLException;

	}

}
