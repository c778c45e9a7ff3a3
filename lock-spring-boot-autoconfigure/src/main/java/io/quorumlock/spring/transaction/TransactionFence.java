package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseScope;
import io.quorumlock.LockName;
import io.quorumlock.jdbc.store.Commits;
import io.quorumlock.jdbc.store.Commits.Work;
import io.quorumlock.jdbc.store.Fence;
import io.quorumlock.jdbc.store.FenceBlockers;
import io.quorumlock.jdbc.store.FencePassage;
import io.quorumlock.jdbc.store.FenceTable;
import io.quorumlock.jdbc.store.FenceTables;
import io.quorumlock.jdbc.store.UnreachableFenceException;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.jdbc.BadSqlGrammarException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.jdbc.support.SQLExceptionSubclassTranslator;
import org.springframework.jdbc.support.SQLExceptionTranslator;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Fences the Spring transactions that run under a lock. {@link Fence} explains the fence
 * table. This class decides when a transaction enters it, and with which locks.
 * <ul>
 * <li>A transaction that starts under locks enters with all of them in {@link #begin}.
 * <li>A transaction that is already running when a lock is taken enters with that lock in
 * {@link #join}.
 * <li>Behind a lazy proxy, {@link LazyConnections} postpones both until the first
 * statement.
 * </ul>
 * <p>
 * Read-only transactions do not enter. Neither do locks with several permits, whose
 * tokens do not order their holders. A transaction enters only once with each lease,
 * which {@link FencedTransactions} tracks. {@link JdbcFenceWait} limits how long it waits
 * for former holders.
 * <p>
 * By default, only the {@code DataSource} of the locks is fenced, which
 * {@link DataSourceIdentity} recognizes behind proxies. {@link UnfencedTransactions}
 * warns of the transactions that cannot be fenced or use another {@code DataSource}.
 * <p>
 * The statements run on the thread and the connection of the transaction itself, because
 * its row locks must end exactly when it does. Only the removal of old rows and the
 * warning about a blocked transaction use another thread and connection. Thread-safe.
 */
public final class TransactionFence {

	private static final Logger logger = LoggerFactory.getLogger(TransactionFence.class);

	/**
	 * How long an unused row is kept: far longer than any pause that a holder survives.
	 */
	private static final Duration RETENTION = Duration.ofDays(7);

	private static final SQLExceptionTranslator TRANSLATOR = new SQLExceptionSubclassTranslator();

	private static final long TIDY_NANOS = Duration.ofHours(1).toNanos();

	private final Fence fence;

	/** The only database to fence, or {@code null} to fence all databases. */
	private final @Nullable DataSource only;

	/** Returns the stored names of a lock, each of which has a row in the fence table. */
	private final Function<LockName, List<String>> names;

	private final Delay later;

	private final Ticker ticker;

	private final @Nullable Duration waitTime;

	private final FencedTransactions fenced = new FencedTransactions();

	private final UnfencedTransactions unfenced = new UnfencedTransactions();

	/** The beans that were prepared at startup, which may be proxies. */
	private final List<DataSource> beans = new CopyOnWriteArrayList<>();

	private final Function<DataSource, @Nullable String> schemaOfLocks;

	/** Where each database had its table at startup, before any tenant was chosen. */
	private final Map<DataSource, String> schemaAtStartup = new ConcurrentHashMap<>();

	private final Map<DataSource, FenceTables> tables = new ConcurrentHashMap<>();

	private final AtomicBoolean warnedOfRouter = new AtomicBoolean();

	/** When old rows were last removed. */
	private final Map<DataSource, Long> tidied = Collections.synchronizedMap(new WeakHashMap<>());

	/**
	 * Creates a fence for transactions.
	 * @param only the database of the locks, which already has the table, or {@code null}
	 * to fence all databases
	 * @param later runs tasks after a few seconds
	 */
	public TransactionFence(Fence fence, @Nullable DataSource only, Function<LockName, List<String>> names,
			Ticker ticker, Delay later) {
		this(fence, only, (dataSource) -> null, names, ticker, later, null);
	}

	/**
	 * Creates a fence for transactions in which all tenants share the fence table that is
	 * beside the other tables for locks.
	 * @param schemaOfLocks returns the schema in which a database has the tables of the
	 * locks, or {@code null} if it has none
	 * @param waitTime how long to wait for former holders, or {@code null} for the
	 * default
	 */
	public TransactionFence(Fence fence, @Nullable DataSource only,
			Function<DataSource, @Nullable String> schemaOfLocks, Function<LockName, List<String>> names, Ticker ticker,
			Delay later, @Nullable Duration waitTime) {
		this.waitTime = waitTime;
		this.schemaOfLocks = schemaOfLocks;
		this.fence = fence;
		this.only = only;
		this.names = names;
		this.later = later;
		this.ticker = ticker;
	}

	/**
	 * Creates the fence table of a database if it is missing, and shares it among all
	 * tenants. Call this method at startup, when no tenant is chosen.
	 * @throws SQLException if the table cannot be created, or the database cannot be
	 * reached. The first transaction then tries again
	 */
	public void prepare(DataSource dataSource) throws SQLException {
		this.beans.add(dataSource);
		withConnection(dataSource, (connection) -> {
			this.fence.createTable(connection);
			String schema = this.fence.schemaOfTable(connection);
			if (schema != null) {
				this.schemaAtStartup.put(dataSource, schema);
			}
			this.tidied.put(DataSourceIdentity.target(dataSource), this.ticker.nanos());
			this.fence.forget(connection, this.ticker.now().minus(RETENTION));
		});
	}

	static void withConnection(DataSource dataSource, Work work) throws SQLException {
		try (Connection connection = dataSource.getConnection()) {
			Commits.around(connection, work);
		}
	}

	/**
	 * Returns the bean that stands for the database of a transaction. All proxies of a
	 * pool yield the same bean, and so do all targets of a scoped proxy.
	 */
	private DataSource beanOf(DataSource bound) {
		return (this.only != null) ? this.only
				: this.beans.stream()
					.filter((bean) -> DataSourceIdentity.matches(bean, bound))
					.findFirst()
					.orElse(bound);
	}

	private @Nullable String sharedSchema(DataSource dataSource) {
		String schema = this.schemaOfLocks.apply(dataSource);
		return (schema != null) ? schema : this.schemaAtStartup.get(dataSource);
	}

	/**
	 * Creates the table if that has not happened at startup, and schedules the hourly
	 * cleanup. It uses the connection of the new transaction, because the pool may have
	 * no second connection.
	 */
	private void prepare(DataSource dataSource, Connection connection) throws SQLException {
		DataSource target = DataSourceIdentity.target(dataSource);
		if (this.only == null && !this.tidied.containsKey(target) && this.schemaOfLocks.apply(dataSource) == null) {
			Commits.around(connection, this.fence::createTable);
		}
		long now = this.ticker.nanos();
		Long last = this.tidied.get(target);
		if (last == null || now - last > TIDY_NANOS) {
			this.tidied.put(target, now);
			this.later.run(() -> tidy(dataSource));
		}
	}

	private void tidy(DataSource dataSource) {
		try {
			withConnection(dataSource,
					(connection) -> this.fence.forget(connection, this.ticker.now().minus(RETENTION)));
		}
		catch (SQLException | RuntimeException ex) {
			logger.debug("Could not delete old rows of the fence table; will retry", ex);
		}
	}

	/**
	 * Fences a new transaction with all locks of this thread. It enters in the order of
	 * their names, so that two transactions cannot deadlock.
	 * @throws LeaseLostException if a transaction of a later holder has begun
	 */
	void begin(TransactionExecution transaction) {
		List<Lease> leases = LeaseScope.all()
			.stream()
			.filter((lease) -> lease != LeaseScope.unlocked() && lease.permits() == 1)
			.distinct()
			.sorted(Comparator.comparing((lease) -> lease.lock().toString()))
			.toList();
		if (!leases.isEmpty()) {
			this.unfenced.checkNew(transaction);
			fenced().filter((dataSource) -> isOf(transaction, dataSource))
				.forEach((dataSource) -> pass(leases, true, dataSource));
		}
	}

	/**
	 * Fences the running transactions of this thread with a lock that it has just taken.
	 * Transactions that are read-only or already committing are skipped. So is a role,
	 * because the leader's other transactions would have to wait for these transactions.
	 * @throws LeaseLostException if a transaction of a later holder has begun
	 */
	void join(Lease lease) {
		if (!TransactionSynchronizationManager.isCurrentTransactionReadOnly()
				&& !LeaseTransactionListener.isCommitting() && !lease.lock().isRole() && lease.permits() == 1) {
			this.unfenced.checkRunning();
			fenced().forEach((dataSource) -> pass(List.of(lease), false, dataSource));
		}
	}

	/**
	 * Commits the tokens that a transaction has raised, before its work is rolled back.
	 */
	void keepRaised(TransactionExecution transaction) {
		bound().filter((dataSource) -> isOf(transaction, dataSource) && this.fenced.contains(holder(dataSource)))
			.forEach((dataSource) -> use(dataSource, Fence::rollBackTheRest));
	}

	/**
	 * Makes a new transaction usable again after it was refused, because other listeners
	 * may still use it.
	 */
	void rollBack(TransactionExecution transaction) {
		bound().filter((dataSource) -> isOf(transaction, dataSource))
			.forEach((dataSource) -> use(dataSource, Fence::rollBack));
	}

	private static void use(DataSource dataSource, Work ending) {
		Connection connection = DataSourceUtils.getConnection(dataSource);
		try {
			if (!LazyConnections.isPostponed(connection)) {
				ending.run(connection);
			}
		}
		catch (SQLException | RuntimeException | Error ex) {
			// If this method threw, Spring would skip its own rollback
			logger.debug("Could not roll back a fenced transaction; the database may have done so already", ex);
		}
		finally {
			DataSourceUtils.releaseConnection(connection, dataSource);
		}
	}

	/**
	 * Returns whether a transaction belongs to this database. A thread may have several
	 * transactions, each of another transaction manager.
	 */
	private static boolean isOf(TransactionExecution transaction, DataSource dataSource) {
		return transaction instanceof DefaultTransactionStatus status && status.hasTransaction()
				&& status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc && jdbc.hasConnectionHolder()
				&& jdbc.getConnectionHolder() == TransactionSynchronizationManager.getResource(dataSource);
	}

	/** Returns the fenced databases on which this thread has a transaction. */
	private Stream<DataSource> fenced() {
		return bound().filter(this::isFenced);
	}

	private static Stream<DataSource> bound() {
		return List.copyOf(TransactionSynchronizationManager.getResourceMap().keySet())
			.stream()
			.filter(DataSource.class::isInstance)
			.map(DataSource.class::cast)
			.filter((dataSource) -> TransactionSynchronizationManager
				.getResource(dataSource) instanceof ConnectionHolder);
	}

	private boolean isFenced(DataSource dataSource) {
		if (this.only != null && !DataSourceIdentity.matches(this.only, dataSource)) {
			this.unfenced.onOther(dataSource);
			return false;
		}
		return this.only == null || !isRouter(dataSource);
	}

	/**
	 * Returns whether a {@code DataSource} is a router, and warns once if it is. A router
	 * may lead to databases without the fence table, so it is fenced only on request.
	 */
	private boolean isRouter(DataSource dataSource) {
		boolean router = dataSource instanceof AbstractRoutingDataSource;
		if (router && !this.warnedOfRouter.getAndSet(true)) {
			logger.warn("Transactions under a lock are not fenced, because their DataSource routes to several "
					+ "databases. Set 'lock.fence-transactions' to true to fence them, or to false to accept that");
		}
		return router;
	}

	private static ConnectionHolder holder(DataSource dataSource) {
		return (ConnectionHolder) Objects.requireNonNull(TransactionSynchronizationManager.getResource(dataSource));
	}

	/** Enters the fence tables of one database with the given leases. */
	private void pass(List<Lease> leases, boolean isNew, DataSource dataSource) {
		ConnectionHolder holder = holder(dataSource);
		Connection connection = DataSourceUtils.getConnection(dataSource);
		Transaction transaction = new Transaction(dataSource, beanOf(dataSource), holder, connection, isNew);
		try {
			LazyConnections.beforeFirstStatement(dataSource, connection, () -> {
				List<Lease> entering = leases.stream()
					.filter((lease) -> !this.fenced.contains(lease, transaction.bean(), holder))
					.toList();
				JdbcFenceWait wait = new JdbcFenceWait(new FenceWait(this.waitTime, entering, this.ticker), holder,
						connection);
				boolean entered = entering.isEmpty();
				while (!entered) {
					entered = enter(entering, transaction, wait);
				}
			});
		}
		finally {
			DataSourceUtils.releaseConnection(connection, dataSource);
		}
	}

	/**
	 * Makes one attempt to enter. Returns {@code false} if the transaction was committed
	 * to publish a token, and has to enter with all its locks again.
	 */
	private boolean enter(List<Lease> leases, Transaction transaction, JdbcFenceWait wait) {
		DataSource dataSource = transaction.dataSource();
		ConnectionHolder holder = transaction.holder();
		Lease current = leases.get(0);
		try {
			if (transaction.isNew()) {
				prepare(dataSource, transaction.connection());
			}
			FencePassage passage = this.tables
				.computeIfAbsent(transaction.bean(), (key) -> new FenceTables(this.fence, () -> sharedSchema(key)))
				.open(transaction.connection(), !this.fenced.contains(holder), wait::secondsLeft);
			for (Lease lease : leases) {
				current = lease;
				if (!enter(lease, passage, transaction, wait)) {
					return false;
				}
			}
			leases.forEach((lease) -> this.fenced.add(lease, transaction.bean(), holder, passage.tables()));
			return true;
		}
		catch (SQLException ex) {
			throw FenceBlockers.isTimeout(ex) ? wait.giveUp(this.fence, current, ex) : translate(current, ex);
		}
	}

	private boolean enter(Lease lease, FencePassage passage, Transaction transaction, JdbcFenceWait wait)
			throws SQLException {
		Fence.State ofNew = lease.lock().isRole() ? Fence.State.ONE_OF_SEVERAL : Fence.State.NEW;
		List<FenceTable> passed = this.fenced.tables(lease, transaction.bean());
		Runnable cancel = this.later.run(() -> wait.warn(lease, transaction.dataSource()));
		try {
			for (String name : this.names.apply(lease.lock())) {
				Fence.Outcome outcome = passage.enter(transaction.isNew() ? ofNew : Fence.State.RUNNING, name,
						lease.fencingToken().value(), passed);
				if (outcome == Fence.Outcome.REFUSED) {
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
			cancel.run();
		}
	}

	private static DataAccessException translate(Lease lease, SQLException failure) {
		if (failure instanceof UnreachableFenceException) {
			return new InvalidDataAccessResourceUsageException("A transaction under lock '" + lease.lock()
					+ "' cannot be fenced. " + failure.getMessage() + ". 'lock.jdbc.table-prefix' can name another "
					+ "schema for the table, and 'lock.fence-transactions: false' gives up the protection against "
					+ "writes of a former holder", failure);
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

	/** A transaction on one database, which is new if it has done nothing yet. */
	private record Transaction(DataSource dataSource, DataSource bean, ConnectionHolder holder, Connection connection,
			boolean isNew) {
	}

}
