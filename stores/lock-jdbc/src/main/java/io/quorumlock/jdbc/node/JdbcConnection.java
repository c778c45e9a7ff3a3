package io.quorumlock.jdbc.node;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.DurableValueCopies;
import io.quorumlock.jdbc.store.InstanceRows;
import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.LockedRowTracker;
import io.quorumlock.jdbc.store.PostgresLeaseTables;
import io.quorumlock.jdbc.store.RollCallParticipant;
import io.quorumlock.jdbc.store.SessionOverrides;
import io.quorumlock.jdbc.store.SqlLeaseTables;
import io.quorumlock.jdbc.store.StoredState;
import io.quorumlock.jdbc.store.SupportedDatabases;
import io.quorumlock.jdbc.store.TableLocation;
import io.quorumlock.jdbc.store.UnknownFormatException;
import io.quorumlock.log.Loggers;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.connection.FailureLog;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.set.RegisteredPeers;
import io.quorumlock.node.set.RegistryEntry;
import io.quorumlock.node.worker.PendingOperation;
import io.quorumlock.node.worker.WorkerConnection;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * The connection on which a node runs its operations. Only the node's worker uses it,
 * except where a method says otherwise.
 */
final class JdbcConnection implements WorkerConnection {

	private static final Logger logger = Loggers.get(JdbcConnection.class);

	/**
	 * The idle time after which a connection is tested before use, because servers and
	 * firewalls cut idle connections.
	 */
	private static final long REST_NANOS = TimeUnit.SECONDS.toNanos(5);

	/** How long the test of an idle connection waits. */
	private static final int TEST_SECONDS = 1;

	private final Connection connection;

	private final long number;

	private final String url;

	private final Dialect dialect;

	private final SessionOverrides session;

	private final SqlLeaseTables tables;

	private final LeaseStore store;

	private final LockedRowTracker lockedRows;

	private final DeadlockRetrier retrier;

	private final InstanceRegistry registry;

	private final InstanceListing listing;

	private final Ticker ticker;

	private final Duration silence;

	private final FailureLog failures;

	private final ReconnectState reconnectState;

	private final RowCleanup cleanup;

	private final SaveBackoff saveBackoff;

	private final @Nullable DurableValueCopies loggedValues;

	private long usedAt;

	private boolean hasInstances;

	private @Nullable TableLocation location;

	private JdbcConnection(Connection connection, long number, JdbcNodeSettings settings,
			RollCallParticipant participant, Ticker ticker, FailureLog failures, ReconnectState reconnectState)
			throws SQLException {
		this.connection = connection;
		this.number = number;
		this.dialect = SupportedDatabases.require(connection);
		this.session = SessionOverrides.override(connection, this.dialect);
		this.url = String.valueOf(connection.getMetaData().getURL());
		NodeRules rules = new NodeRules(settings.maxClockSkew(), settings.fenceRetention());
		this.tables = SqlLeaseTables.on(connection, this.dialect, settings.tablePrefix(), rules, participant);
		this.store = new LeaseStore(this.tables, rules);
		this.lockedRows = new LockedRowTracker(this.tables, ticker::nanos);
		this.retrier = new DeadlockRetrier(ticker, settings.silence());
		this.registry = new InstanceRegistry(this.tables.instances(), this.dialect, settings.tablePrefix(),
				this.retrier, ticker);
		this.listing = new InstanceListing(this.tables.instances(), ticker, failures);
		this.ticker = ticker;
		this.silence = settings.silence();
		this.failures = failures;
		this.reconnectState = reconnectState;
		this.saveBackoff = new SaveBackoff(ticker, this.silence.dividedBy(2));
		if (this.tables instanceof PostgresLeaseTables postgres) {
			postgres.limitCommits(this.silence.dividedBy(5));
			this.loggedValues = postgres.loggedValues();
		}
		else {
			this.loggedValues = null;
		}
		this.cleanup = new RowCleanup(this.tables.unusedRows(), this.loggedValues, reconnectState.valueTableLog(),
				failures);
	}

	/**
	 * Connects, and creates the tables if they are missing.
	 * @param number the number of the connection, one for the first that was opened
	 * @throws UnusableTablesException if the tables are missing and cannot be created
	 * @throws UnknownFormatException if locks are kept in a format that this version does
	 * not know
	 */
	static JdbcConnection open(DataSource dataSource, long number, JdbcNodeSettings settings,
			RollCallParticipant participant, Ticker ticker, FailureLog failures, ReconnectState reconnectState)
			throws SQLException {
		Connection opened = ConnectionOpener.open(dataSource, settings.silence());
		JdbcConnection result = null;
		try {
			result = new JdbcConnection(opened, number, settings, participant, ticker, failures, reconnectState);
			result.setUp(settings);
			return result;
		}
		catch (SQLException | RuntimeException ex) {
			if (result != null) {
				result.close();
			}
			else {
				opened.close();
			}
			throw ex;
		}
	}

	private void setUp(JdbcNodeSettings settings) throws SQLException {
		this.tables.limitWaits(true);
		TableSetup setup = new TableSetup(this.connection, this.dialect, this.tables, settings,
				this.reconnectState.restoreDetector());
		try {
			this.retrier.runUntilDeadline(() -> join(setup));
		}
		catch (SQLException ex) {
			throw DatabaseFailure.isLocked(ex) ? UnusableTablesException.forNow(lockedTables(), ex) : ex;
		}
		if (this.number == 1) {
			setup.warnOfForeignTables();
			this.session.narrowCharacterSet().ifPresent(JdbcConnection::warnOfCharacterSet);
		}
		this.hasInstances = this.registry.prepare(() -> setup.findInstances(this.number == 1, this.failures), true);
		if (this.hasInstances) {
			this.tables.useInstances();
		}
		if (this.loggedValues != null) {
			setup.findValues(this.loggedValues.table(), this.failures);
			this.reconnectState.valueTableLog().found(this.loggedValues.table().state());
		}
		this.location = setup.finish();
		this.reconnectState.restoreDetector().connected(this.connection, this.dialect, this.location.schema());
		this.cleanup.reconcileFirstValues();
		this.usedAt = this.ticker.nanos();
	}

	/** Makes sure that the tables without which no lock works can be used. */
	private StoredState join(TableSetup setup) throws SQLException {
		this.reconnectState.restoreDetector().requireNoRestore(this.connection, this.dialect, this.tables.keys());
		long sentAt = this.ticker.nanos();
		StoredState state = setup.requireTables();
		if (this.dialect == Dialect.POSTGRESQL && this.connection.isReadOnly()) {
			// By default, the driver applies the option 'readOnly' to transactions only
			this.tables.requireWriter(state.process());
		}
		// Refuses a connection that reads from a replica, before it changes anything.
		// With new tables, the first operation makes the same test
		boolean isIntact = !setup.hasCreatedTables() && this.store.remembersAll(state);
		if (isIntact && this.reconnectState.hasRegisteredIn(this.tables.lastIncarnation())) {
			this.registry.resume();
		}
		this.tables.join(this.number > 1);
		this.reconnectState.failoverLog().reached(this.tables, state, sentAt);
		return state;
	}

	private String lockedTables() {
		return "a table for locks, or a row that all locks need, is locked. "
				+ DatabaseFailure.whoLocksTables(this.dialect);
	}

	/** Logs that a batch has given up waiting, and returns the reason for its callers. */
	String noteLockedTables() {
		this.reconnectState.tablesAreLocked(this.dialect);
		return lockedTables();
	}

	/**
	 * Refuses the requests for saved values that would have to wait for the logged copy.
	 */
	void refuseBlockedValues(List<PendingOperation> requests, boolean hasTimedOut) throws SQLException {
		if (this.tables instanceof PostgresLeaseTables postgres) {
			postgres.lockedValues().refuseBlocked(requests, hasTimedOut);
		}
	}

	private static void warnOfCharacterSet(String name) {
		logger.warn("The connection for locks has the character set {}, so the driver replaces all other characters "
				+ "in lock names and checkpoints with question marks. Remove 'characterEncoding' from the URL. "
				+ "If lock names contain such characters, stop all instances for that change. If none does, you "
				+ "can instead set 'lock.jdbc.url' to a URL without it, with 'lock.jdbc.username' and "
				+ "'lock.jdbc.password', and 'lock.fence-transactions' to true", name);
	}

	/** Begins an incarnation if there is none, as the first operation would. */
	void requireIncarnation() throws SQLException {
		this.store.requireIncarnation(this.tables.read(null, null));
	}

	/**
	 * Returns whether saves also go to a logged table. Any thread may call this method.
	 */
	boolean hasLoggedValues() {
		return this.loggedValues != null && this.loggedValues.table().isUsable();
	}

	@Nullable TableLocation location() {
		return this.location;
	}

	String url() {
		return this.url;
	}

	SaveBackoff saveBackoff() {
		return this.saveBackoff;
	}

	Dialect dialect() {
		return this.dialect;
	}

	SqlLeaseTables tables() {
		return this.tables;
	}

	/** Notes that a statement has just succeeded, so that the next one needs no test. */
	void noteUse() {
		this.usedAt = this.ticker.nanos();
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
	 * Returns whether the connection can be used. An idle connection is tested first,
	 * because a firewall may have dropped it. The test waits only for a second: if the
	 * database is merely slow, reconnecting costs a few round trips and fails no
	 * operation.
	 */
	@Override
	public boolean isAlive() throws SQLException {
		return !this.connection.isClosed() && (!hasRested() || this.connection.isValid(TEST_SECONDS));
	}

	/**
	 * Returns whether the connection can be used for requests. If they are only
	 * heartbeats, they serve as the test themselves, so that an idle instance needs one
	 * round trip. A heartbeat may be repeated on the next connection.
	 */
	@Override
	public boolean isAlive(List<PendingOperation> requests) throws SQLException {
		if (!hasRested() || requests.isEmpty() || this.connection.isClosed()
				|| !requests.stream()
					.map(PendingOperation::operation)
					.allMatch(Operation.Heartbeat.class::isInstance)) {
			return isAlive();
		}
		try {
			int usualMillis = this.connection.getNetworkTimeout();
			this.connection.setNetworkTimeout(Runnable::run, (int) TimeUnit.SECONDS.toMillis(TEST_SECONDS));
			run(requests);
			this.connection.setNetworkTimeout(Runnable::run, usualMillis);
			return true;
		}
		catch (SQLException ex) {
			this.failures.failed(Level.DEBUG, "testing an idle connection", ex);
			return false;
		}
	}

	private boolean hasRested() {
		return this.ticker.nanos() - this.usedAt > REST_NANOS;
	}

	/** Lets the next use test the connection, because another one was lost. */
	void doubt() {
		this.usedAt = this.ticker.nanos() - REST_NANOS - 1;
	}

	/**
	 * Answers the requests. Requests for the same name run in their order.
	 * @throws SQLException if the connection is of no more use; some of the operations
	 * may have had an effect
	 */
	@Override
	public void run(List<PendingOperation> requests) throws SQLException {
		long sentAt = this.ticker.nanos();
		new BatchRunner(this, this.store, this.lockedRows, this.failures, this.ticker, this.silence.dividedBy(2))
			.answer(requests);
		this.reconnectState.failoverLog().served(sentAt);
		this.usedAt = this.ticker.nanos();
		noteIncarnation();
	}

	private void noteIncarnation() {
		this.reconnectState.restoreDetector().noteUse(this.tables.lastIncarnation());
		if (this.registry.hasRegistered()) {
			this.reconnectState.registeredIn(this.tables.lastIncarnation());
		}
	}

	/**
	 * The tables of version 0.2 lack the table of instances, so nobody is found there.
	 */
	@Override
	public RegisteredPeers meet(RegisteredLockManager self, String identity, @Nullable PeerNodeSet own)
			throws SQLException {
		if (!this.hasInstances) {
			return new RegisteredPeers(InstanceRows.NO_IDENTITY, List.of());
		}
		RegisteredPeers peers = this.registry.meet(self, identity, own);
		noteIncarnation();
		return peers;
	}

	@Override
	public Optional<Map<String, RegistryEntry>> members(RegisteredLockManager self) throws SQLException {
		return this.hasInstances ? this.listing.read(self.namespace()) : Optional.of(Map.of());
	}

	@Override
	public void withdraw(RegisteredLockManager self) throws SQLException {
		if (this.hasInstances) {
			this.tables.instances().remove(self);
		}
	}

	/** Notes that a caller waits for a name. Any thread may call this method. */
	void expectWaiter(String name) {
		this.store.expectWaiter(name);
	}

	@Override
	public Purged purge(String after) throws SQLException {
		try {
			return this.cleanup.purgePage(after);
		}
		catch (SQLException ex) {
			throw cleanupFailed(ex);
		}
	}

	@Override
	public Optional<String> claimBookmark(Duration claim) throws SQLException {
		try {
			return this.tables.unusedRows().bookmark().claim(claim);
		}
		catch (SQLException ex) {
			throw cleanupFailed(ex);
		}
	}

	@Override
	public void moveBookmark(String next, Duration claim) throws SQLException {
		try {
			this.tables.unusedRows().bookmark().move(next, claim);
		}
		catch (SQLException ex) {
			throw cleanupFailed(ex);
		}
	}

	private SQLException cleanupFailed(SQLException failure) {
		if (DatabaseFailure.isOutage(failure)) {
			// Some drivers would reconnect, and only a new connection notices a restart
			abort();
		}
		return failure;
	}

	@Override
	public void close() {
		try (this.connection; this.session) {
			// Restore the lock timeout, because the connection may go back to a pool
			this.tables.limitWaits(false);
		}
		catch (SQLException ex) {
			// The connection was already lost
		}
	}

	/**
	 * Aborts the connection, even during a statement. Any thread may call this method.
	 */
	@Override
	public void abort() {
		ConnectionOpener.abort(this.connection);
	}

}
