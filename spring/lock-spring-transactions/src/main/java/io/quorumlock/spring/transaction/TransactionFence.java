package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.jdbc.fence.Fence;
import io.quorumlock.jdbc.fence.FenceBlockerFinder;
import io.quorumlock.jdbc.fence.FenceCheck;
import io.quorumlock.jdbc.fence.FenceConflictException;
import io.quorumlock.jdbc.fence.FenceTable;
import io.quorumlock.jdbc.fence.SharedToken;
import io.quorumlock.jdbc.fence.UnreachableFenceException;
import io.quorumlock.log.Loggers;
import io.quorumlock.quorum.lease.QuorumLease;
import io.quorumlock.spring.method.DeclaredNames;
import io.quorumlock.time.LogThrottle;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.jdbc.support.SQLExceptionTranslator;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Fences the Spring transactions that run under a lock. {@link Fence} explains the fence
 * table. This class decides when a transaction enters it, and with which locks.
 * <ul>
 * <li>A transaction that starts under locks enters with all of them in {@link #begin}.
 * <li>A transaction that is already running when a lock is taken enters with that lock in
 * {@link #join}.
 * <li>Behind a lazy proxy, {@link LazyConnectionFencing} postpones both until the first
 * statement.
 * <li>A transaction that PostgreSQL has aborted cannot enter. A rollback to a savepoint
 * can revive it, so it tries again before its commit.
 * </ul>
 * <p>
 * Read-only transactions do not enter. Neither do locks with several permits, whose
 * tokens do not order their holders. {@link FenceTokenSelector} has the rules for readers
 * and writers. A transaction enters only once with each lease, which
 * {@link FencedTransactions} tracks. {@link JdbcFenceWait} limits how long it waits for
 * former holders. {@link FenceFailure} decides whether it may commit after a failure.
 * <p>
 * {@link FencedDatabases} knows which databases are fenced and where their tables are,
 * and {@link BoundConnections} finds the connections of this thread.
 * {@link UnfencedTransactionWarnings} warns of the transactions that cannot be fenced or
 * use another {@code DataSource}.
 * <p>
 * The statements run on the thread and the connection of the transaction itself, because
 * its row locks must end exactly when it does. Only the {@link FenceCleanup}, the
 * {@link FenceTableRepair} and the warning about a blocked transaction use another thread
 * and connection. Thread-safe.
 */
public final class TransactionFence {

	private static final SQLExceptionTranslator TRANSLATOR = new SQLExceptionSubclassTranslator();

	/** MariaDB's error "Record has changed since last read". */
	private static final int CHANGED_SINCE_SNAPSHOT = 1020;

	private final FencedDatabases databases;

	/** Returns the stored names of a lock, each of which has a row in the fence table. */
	private final Function<LockName, List<String>> names;

	private final Delay later;

	private final Ticker ticker;

	private final @Nullable Duration waitTime;

	private volatile Consumer<Lease> onRefusal = (lease) -> {
	};

	private final FencedTransactions fenced = new FencedTransactions();

	private final UnfencedTransactionWarnings unfenced = new UnfencedTransactionWarnings();

	private final UnfencedReaderWarning lateReaders = new UnfencedReaderWarning();

	private final LogThrottle blocked = new LogThrottle(Loggers.get(TransactionFence.class));

	/**
	 * The token that the readers of each reader slot share, for as long as the slot is
	 * used.
	 */
	private final Map<QuorumLease, SharedToken> readerSlotTokens = Collections.synchronizedMap(new WeakHashMap<>());

	/** The token of the latest term of each role, by the stored name of the role. */
	private final Map<String, SharedToken> termTokens = new ConcurrentHashMap<>();

	/**
	 * Creates a fence for transactions in which all tenants share the fence table that is
	 * beside the other tables for locks.
	 * @param only the database of the locks, which already has the table, or {@code null}
	 * to fence all databases
	 * @param later runs tasks after a few seconds
	 * @param waitTime how long to wait for former holders, or {@code null} for the
	 * default
	 */
	public TransactionFence(Fence fence, @Nullable DataSource only, LockTableLocator locks,
			Function<LockName, List<String>> names, Ticker ticker, Delay later, @Nullable Duration waitTime) {
		this.waitTime = waitTime;
		this.databases = new FencedDatabases(fence, only, locks, ticker, this.unfenced, waitTime != null);
		this.names = names;
		this.later = later;
		this.ticker = ticker;
	}

	/** Sets the listener for refused leases. It runs before the caller learns of it. */
	public void onRefusal(Consumer<Lease> listener) {
		this.onRefusal = listener;
	}

	/**
	 * Creates the fence table of a database if it is missing, and shares it among all
	 * tenants. Call this method at startup, when no tenant is chosen.
	 * @throws SQLException if the table cannot be created, or the database cannot be
	 * reached. The first transaction then tries again
	 */
	public void prepare(DataSource dataSource) throws SQLException {
		this.databases.prepare(dataSource);
	}

	/**
	 * Returns the cleanup of the fence tables, which does nothing until it is started.
	 */
	public FenceCleanup cleanup() {
		return this.databases.cleanup();
	}

	/**
	 * Lets the cleanup of a database begin without waiting for a fenced transaction, as
	 * it does in the database of the locks. The database must not be a replica, because
	 * the cleanup writes to it.
	 */
	public void cleanAfterStart(DataSource dataSource) {
		this.databases.cleanAfterStart(dataSource);
	}

	/**
	 * Describes each fence table that has been dropped and is not back yet. This sends no
	 * statement.
	 */
	public List<String> problems() {
		return this.databases.problems();
	}

	/**
	 * Returns whether a JDBC transaction of this instance has entered with a lease and is
	 * still open. It then blocks the next holder's transactions, even after the lease has
	 * ended. Any thread may ask.
	 * @param lock the lock of the lease, or the same lock with some of its keys
	 * @param token the value of the lease's fencing token
	 */
	public boolean hasOpenTransaction(LockName lock, long token) {
		return this.fenced.isOpen(token,
				(entered) -> !Collections.disjoint(this.names.apply(entered), this.names.apply(lock)));
	}

	/**
	 * Fences a new transaction with all locks of this thread. It enters in the order of
	 * their names, so that two transactions cannot deadlock.
	 * @throws LeaseLostException if a transaction of a later holder has begun
	 */
	void begin(TransactionExecution transaction) {
		List<Lease> leases = LeaseScope.all()
			.stream()
			.filter(FenceTokenSelector::canFence)
			.distinct()
			.sorted(Comparator.comparing((lease) -> lease.lock().toString()))
			.toList();
		if (!leases.isEmpty()) {
			this.unfenced.checkNew(transaction);
			fenced().filter((dataSource) -> BoundConnections.isOf(transaction, dataSource))
				.forEach((dataSource) -> pass(leases, Moment.BEGIN, dataSource));
		}
	}

	/**
	 * Fences the running transactions of this thread with a lock that it has just taken.
	 * Transactions that are read-only or already ending are skipped. So is a role,
	 * because the leader's other transactions would have to wait for these transactions.
	 * A reader is skipped for the same reason, with a warning.
	 * @throws LeaseLostException if a transaction of a later holder has begun
	 */
	void join(Lease lease) {
		if (TransactionSynchronizationManager.isCurrentTransactionReadOnly() || TransactionPhases.isCommitting()) {
			return;
		}
		// The callback of a commit would wait for its own outer transaction, which keeps
		// later holders out anyway
		if (!(TransactionPhases.isCommitting((any) -> true) && this.fenced.containsEarlier(lease))) {
			join(lease, fenced().filter((dataSource) -> !BoundConnections.takesNoWrites(dataSource)));
		}
	}

	/**
	 * Does the same for one transaction that may write, whatever the state of the
	 * transactions that run within it.
	 */
	void join(Lease lease, TransactionExecution outer) {
		join(lease, BoundConnections.dataSources()
			.filter((dataSource) -> BoundConnections.isOf(outer, dataSource) && this.databases.isFenced(dataSource)));
	}

	private void join(Lease lease, Stream<DataSource> dataSources) {
		if (lease.lock().isRole() || !FenceTokenSelector.canFence(lease)) {
			return;
		}
		this.unfenced.checkRunning();
		if (!FenceTokenSelector.isReader(lease)) {
			dataSources.forEach((dataSource) -> pass(List.of(lease), Moment.LOCK, dataSource));
		}
		else if (dataSources.findAny().isPresent()) {
			this.lateReaders.warn(lease);
		}
	}

	/** Returns whether a transaction would be fenced if it had begun under a lock. */
	boolean covers(TransactionExecution transaction) {
		return BoundConnections.dataSources()
			.anyMatch((dataSource) -> BoundConnections.isOf(transaction, dataSource)
					&& this.databases.covers(dataSource));
	}

	/**
	 * Commits the tokens that a transaction has raised, before its work is rolled back.
	 */
	void keepRaised(TransactionExecution transaction) {
		if (LeaseScope.all().stream().allMatch(FenceTokenSelector::isReader)) {
			// The token of a reader is committed already
			return;
		}
		BoundConnections.dataSources()
			.filter((dataSource) -> BoundConnections.isOf(transaction, dataSource)
					&& this.fenced.contains(BoundConnections.holder(dataSource)))
			.forEach((dataSource) -> BoundConnections.rollBack(dataSource, this.databases::rollBackTheRest));
	}

	/**
	 * Makes a new transaction usable again after it was refused, because other listeners
	 * may still use it.
	 */
	void rollBack(TransactionExecution transaction) {
		BoundConnections.dataSources()
			.filter((dataSource) -> BoundConnections.isOf(transaction, dataSource))
			.forEach((dataSource) -> BoundConnections.rollBack(dataSource, Fence::rollBack));
	}

	/** Returns the fenced databases on which this thread has a transaction. */
	private Stream<DataSource> fenced() {
		return BoundConnections.dataSources().filter(this.databases::isFenced);
	}

	/** Enters the fence tables of one database with the given leases. */
	private void pass(List<Lease> leases, Moment moment, DataSource dataSource) {
		ConnectionHolder holder = BoundConnections.holder(dataSource);
		Connection connection = DataSourceUtils.getConnection(dataSource);
		Transaction transaction = new Transaction(dataSource, this.databases.beanOf(dataSource), holder, connection,
				moment);
		try {
			LazyConnectionFencing.beforeFirstStatement(dataSource, connection, () -> {
				List<Lease> entering = leases.stream()
					.filter((lease) -> !this.fenced.contains(lease, transaction.bean(), holder))
					.toList();
				JdbcFenceWait wait = new JdbcFenceWait(new FenceWait(this.waitTime, entering, this.ticker), holder,
						connection);
				AtomicBoolean hasCommittedTokens = new AtomicBoolean();
				boolean entered = entering.isEmpty();
				while (!entered) {
					entered = enter(entering, transaction, wait, hasCommittedTokens);
				}
			});
		}
		finally {
			DataSourceUtils.releaseConnection(connection, dataSource);
		}
	}

	/**
	 * Makes one attempt to enter. Returns {@code false} if the transaction was committed
	 * to publish a token or rolled back after a conflict, and has to enter with all its
	 * locks again.
	 */
	private boolean enter(List<Lease> leases, Transaction transaction, JdbcFenceWait wait,
			AtomicBoolean hasCommittedTokens) {
		DataSource dataSource = transaction.dataSource();
		ConnectionHolder holder = transaction.holder();
		Lease current = leases.get(0);
		try {
			if (this.databases.hasObstacle(transaction.connection())) {
				return true;
			}
			if (transaction.isNew()) {
				this.databases.prepare(dataSource, transaction.connection());
			}
			FenceCheck check = this.databases.tablesOf(transaction.bean())
				.open(transaction.connection(), !this.fenced.contains(holder), wait::secondsLeft);
			wait.begin(check);
			for (Lease lease : leases) {
				current = lease;
				if (!enter(lease, check, transaction, wait)) {
					return false;
				}
			}
			if (!hasCommittedTokens.get() && check.commitTokens()) {
				hasCommittedTokens.set(true);
				return false;
			}
			List<FenceTable> tables = check.tables();
			leases.forEach((lease) -> this.fenced.add(lease, transaction.bean(), holder, tables));
			this.databases.cleanup().noteUse(transaction.bean(), tables);
			return true;
		}
		catch (SQLException ex) {
			if (ex instanceof FenceConflictException && wait.hasTimeLeft()) {
				return false;
			}
			if (!transaction.isNew() && FenceCheck.isAborted(ex)) {
				if (transaction.moment() == Moment.LOCK) {
					CommitVetoes.add(holder, () -> pass(leases, Moment.COMMIT, dataSource));
				}
				return true;
			}
			if (this.databases.mayGoUnfenced(dataSource, transaction.connection(), ex)) {
				return true;
			}
			RuntimeException reason = FenceBlockerFinder.isTimeout(ex) ? wait.giveUp(current, ex)
					: translate(current, ex);
			transaction.failed(ex, reason);
			this.databases.noteFailure(transaction.bean(), ex);
			throw reason;
		}
		catch (LeaseLostException ex) {
			// No statement has failed
			throw ex;
		}
		catch (RuntimeException | Error ex) {
			transaction.failed(ex, ex);
			throw ex;
		}
	}

	private boolean enter(Lease lease, FenceCheck check, Transaction transaction, JdbcFenceWait wait)
			throws SQLException {
		Fence.State ofNew = lease.lock().isRole() ? Fence.State.ONE_OF_SEVERAL : Fence.State.NEW;
		Fence.State state = transaction.isNew() ? ofNew : Fence.State.RUNNING;
		List<FenceTable> passed = this.fenced.tables(lease, transaction.bean());
		Runnable cancel = this.later.run(() -> wait.warn(lease, transaction.dataSource(), this.blocked));
		try {
			for (Map<String, Long> tokens : FenceTokenSelector.of(lease, this.names)) {
				wait.enters(tokens.keySet().iterator().next());
				Fence.Outcome outcome = enter(lease, tokens, state, check, passed);
				if (outcome == Fence.Outcome.REFUSED) {
					this.onRefusal.accept(lease);
					throw new LeaseLostException(lease.lock(), Duration.ZERO, lease.fencingToken(),
							"has ended, as a later holder has begun a transaction");
				}
				if (outcome == Fence.Outcome.COMMITTED) {
					return false;
				}
			}
			return true;
		}
		finally {
			wait.enters(null);
			cancel.run();
		}
	}

	private Fence.Outcome enter(Lease lease, Map<String, Long> tokens, Fence.State state, FenceCheck check,
			List<FenceTable> passed) throws SQLException {
		if (tokens.size() > 1) {
			return check.enterAsWriter(state, tokens, passed);
		}
		Map.Entry<String, Long> only = tokens.entrySet().iterator().next();
		if (FenceTokenSelector.isReader(lease)) {
			return check.enterShared(this.readerSlotTokens.computeIfAbsent(FenceTokenSelector.readerSlots(lease).get(0),
					(readerSlot) -> new SharedToken(only.getKey(), only.getValue())), passed);
		}
		if (state == Fence.State.ONE_OF_SEVERAL) {
			// The transactions of a leader share their token as those of readers do
			SharedToken latest = this.termTokens.merge(only.getKey(), new SharedToken(only.getKey(), only.getValue()),
					(known, next) -> (known.value() >= next.value()) ? known : next);
			if (latest.value() == only.getValue()) {
				return check.enterShared(latest, passed);
			}
		}
		return check.enter(state, only.getKey(), only.getValue(), passed);
	}

	private static DataAccessException translate(Lease lease, SQLException failure) {
		if (failure instanceof UnreachableFenceException) {
			return new InvalidDataAccessResourceUsageException("A transaction under lock '" + lease.lock()
					+ "' cannot be fenced. " + failure.getMessage() + ". 'lock.jdbc.table-prefix' can name another "
					+ "schema for the table, and 'lock.fence-transactions: false' gives up the protection against "
					+ "writes of a former holder", failure);
		}
		if (failure.getErrorCode() == CHANGED_SINCE_SNAPSHOT && "HY000".equals(failure.getSQLState())) {
			return new ConcurrencyFailureException("MariaDB has rolled back a transaction under lock '" + lease.lock()
					+ "', because another holder has used the lock since the transaction took its snapshot "
					+ "('innodb_snapshot_isolation'). Repeat the whole transaction. To avoid this failure, take the "
					+ "lock before the transaction begins, or give the transaction the isolation level READ COMMITTED. "
					+ "If every use of this lock commits its own transaction inside the lock, you can also set '"
					+ DeclaredNames.propertyOf(lease.lock(), "transaction") + "' to immediate", failure);
		}
		String task = "Fencing a transaction under lock '" + lease.lock() + "'";
		DataAccessException translated = TRANSLATOR.translate(task, null, failure);
		// The message of a BadSqlGrammarException would hide what the database has said
		return (translated != null && !(translated instanceof BadSqlGrammarException)) ? translated
				: new UncategorizedSQLException(task, null, failure);
	}

	/** Runs tasks after a few seconds. */
	@FunctionalInterface
	public interface Delay {

		/**
		 * Runs a task later, on another thread. Returns an action that cancels the task.
		 */
		Runnable run(Runnable task);

	}

	/** When a transaction enters. */
	private enum Moment {

		/** It has just begun, and has done nothing yet. */
		BEGIN,

		/** A lock has been taken within it. */
		LOCK,

		/** It is about to commit. If it is still aborted, the commit stores nothing. */
		COMMIT

	}

	/** A transaction on one database. */
	private record Transaction(DataSource dataSource, DataSource bean, ConnectionHolder holder, Connection connection,
			Moment moment) {

		boolean isNew() {
			return this.moment == Moment.BEGIN;
		}

		/**
		 * Lets the commit fail if a failure may have ended the transaction. Otherwise, a
		 * caller that catches the exception would commit only the rest of its work.
		 * @param reason the exception that the caller gets
		 */
		void failed(Throwable cause, Throwable reason) {
			CommitVetoes.add(this.holder, reason, new FenceFailure(this.connection, cause)::forbidsCommit);
		}

	}

}
