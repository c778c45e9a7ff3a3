package io.quorumlock.spring.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LeaseScope;
import io.quorumlock.LockName;
import io.quorumlock.jdbc.store.Fence;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.dao.DataAccessException;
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
 * Raises the {@link Fence} of each lock of the thread at the beginning of a transaction,
 * in the databases of that transaction.
 */
public final class TransactionFence {

	private static final Logger logger = LoggerFactory.getLogger(TransactionFence.class);

	/** Far longer than any pause of a holder that comes back. */
	private static final Duration RETENTION = Duration.ofDays(7);

	private static final SQLExceptionTranslator TRANSLATOR = new SQLExceptionSubclassTranslator();

	private static final long TIDY_NANOS = Duration.ofHours(1).toNanos();

	private final Fence fence;

	private final @Nullable DataSource only;

	private final Function<LockName, List<String>> names;

	private final Delay later;

	private final Ticker ticker;

	private final FencedTransactions fenced = new FencedTransactions();

	/** When old rows were last removed. */
	private final Map<DataSource, Long> tidied = new ConcurrentHashMap<>();

	/**
	 * A fence for transactions.
	 * @param only the database of the locks, which has the table already, or {@code null}
	 * for all databases
	 * @param later runs tasks after a few seconds
	 */
	public TransactionFence(Fence fence, @Nullable DataSource only, Function<LockName, List<String>> names,
			Ticker ticker, Delay later) {
		this.fence = fence;
		this.only = only;
		this.names = names;
		this.later = later;
		this.ticker = ticker;
	}

	/**
	 * Creates the table of a database if it is missing.
	 * @throws SQLException if the table cannot be created, or the database cannot be
	 * reached; then this is tried again before the first transaction
	 */
	public void prepare(DataSource dataSource) throws SQLException {
		try (Connection connection = dataSource.getConnection()) {
			boolean autoCommit = connection.getAutoCommit();
			connection.setAutoCommit(true);
			try {
				this.fence.createTable(connection);
				this.tidied.put(dataSource, this.ticker.nanos());
				this.fence.forget(connection, this.ticker.now().minus(RETENTION));
			}
			finally {
				connection.setAutoCommit(autoCommit);
			}
		}
	}

	/**
	 * Creates the table on the connection of a new transaction: the pool may have no
	 * second connection.
	 */
	private void prepare(DataSource dataSource, Connection connection) throws SQLException {
		if (this.only == null && !this.tidied.containsKey(dataSource)) {
			connection.setAutoCommit(true);
			this.fence.createTable(connection);
			connection.setAutoCommit(false);
		}
		long now = this.ticker.nanos();
		Long last = this.tidied.get(dataSource);
		if (last == null || now - last > TIDY_NANOS) {
			this.tidied.put(dataSource, now);
			this.later.run(() -> tidy(dataSource));
		}
	}

	private void tidy(DataSource dataSource) {
		try {
			prepare(dataSource);
		}
		catch (SQLException ex) {
			logger.debug("Could not delete old rows; will retry", ex);
		}
	}

	/**
	 * Lets a new transaction begin under the locks of this thread. In the order of their
	 * names, so that two transactions do not wait for each other.
	 * @throws LeaseLostException if a transaction of a later holder has begun
	 */
	void begin(TransactionExecution transaction) {
		List<Lease> leases = LeaseScope.all()
			.stream()
			.filter((lease) -> lease != LeaseScope.unlocked() && lease.permits() == 1)
			.distinct()
			.sorted(Comparator.comparing((lease) -> lease.lock().toString()))
			.toList();
		fenced().filter((dataSource) -> isOf(transaction, dataSource)).forEach((dataSource) -> {
			List<Lease> entering = leases.stream().filter((lease) -> !this.fenced.contains(lease, dataSource)).toList();
			boolean entered;
			do {
				entered = true;
				for (Lease lease : entering) {
					entered &= enter(lease, lease.lock().isRole() ? Fence.State.ONE_OF_SEVERAL : Fence.State.NEW,
							dataSource);
				}
			}
			while (!entered);
			entering.forEach((lease) -> this.fenced.add(lease, dataSource));
		});
	}

	/**
	 * Lets the running transactions of this thread go on under a lock that it has taken.
	 * Not if they only read or are about to end, and not for a role, as other
	 * transactions of the leader would wait for these.
	 * @throws LeaseLostException if a transaction of a later holder has begun
	 */
	void join(Lease lease) {
		if (!TransactionSynchronizationManager.isCurrentTransactionReadOnly()
				&& !LeaseTransactionListener.isCommitting() && !lease.lock().isRole() && lease.permits() == 1) {
			fenced().filter((dataSource) -> !this.fenced.contains(lease, dataSource)).forEach((dataSource) -> {
				enter(lease, Fence.State.RUNNING, dataSource);
				this.fenced.add(lease, dataSource);
			});
		}
	}

	/** Keeps what a transaction has raised, although it is rolled back. */
	void keepRaised(TransactionExecution transaction) {
		fenced().filter((dataSource) -> isOf(transaction, dataSource) && this.fenced.contains(dataSource))
			.forEach((dataSource) -> use(dataSource, Fence::rollBackTheRest));
	}

	/**
	 * Makes a new transaction usable again after it was refused, because the caller
	 * continues with it.
	 */
	void rollBack(TransactionExecution transaction) {
		fenced().filter((dataSource) -> isOf(transaction, dataSource))
			.forEach((dataSource) -> use(dataSource, Connection::rollback));
	}

	private static void use(DataSource dataSource, Ending ending) {
		Connection connection = DataSourceUtils.getConnection(dataSource);
		try {
			ending.run(connection);
		}
		catch (SQLException ex) {
			logger.debug("The database has undone that already, or there was nothing to undo", ex);
		}
		finally {
			DataSourceUtils.releaseConnection(connection, dataSource);
		}
	}

	/**
	 * Whether a transaction is one on this database: a thread may have several, each of
	 * another transaction manager.
	 */
	private static boolean isOf(TransactionExecution transaction, DataSource dataSource) {
		return transaction instanceof DefaultTransactionStatus status && status.hasTransaction()
				&& status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc && jdbc.hasConnectionHolder()
				&& jdbc.getConnectionHolder() == TransactionSynchronizationManager.getResource(dataSource);
	}

	/** The fenced databases to which this thread has a transaction. */
	private Stream<DataSource> fenced() {
		return List.copyOf(TransactionSynchronizationManager.getResourceMap().keySet())
			.stream()
			.filter(DataSource.class::isInstance)
			.map(DataSource.class::cast)
			.filter((dataSource) -> TransactionSynchronizationManager
				.getResource(dataSource) instanceof ConnectionHolder)
			.filter((dataSource) -> this.only == null
					|| (this.only == dataSource && !(dataSource instanceof AbstractRoutingDataSource)));
	}

	/** Returns {@code false} if the transaction has to enter with all its locks again. */
	private boolean enter(Lease lease, Fence.State state, DataSource dataSource) {
		Connection connection = DataSourceUtils.getConnection(dataSource);
		Runnable cancel = this.later.run(() -> explain(lease, connection, dataSource));
		try {
			if (state != Fence.State.RUNNING) {
				prepare(dataSource, connection);
			}
			ConnectionHolder holder = (ConnectionHolder) TransactionSynchronizationManager.getResource(dataSource);
			int seconds = (holder != null && holder.hasTimeout()) ? holder.getTimeToLiveInSeconds() : 0;
			long token = lease.fencingToken().value();
			boolean entered = true;
			for (String name : this.names.apply(lease.lock())) {
				Fence.Outcome outcome = this.fence.enter(connection, state, name, token, seconds);
				entered &= outcome == Fence.Outcome.ENTERED;
				if (outcome == Fence.Outcome.REFUSED) {
					throw new LeaseLostException(lease.lock(), Duration.ZERO, lease.fencingToken(),
							"has ended, as a later holder has begun a transaction");
				}
			}
			return entered;
		}
		catch (SQLException ex) {
			String task = "Raising the fence of lock '" + lease.lock() + "'";
			DataAccessException translated = TRANSLATOR.translate(task, null, ex);
			throw (translated != null) ? translated : new UncategorizedSQLException(task, null, ex);
		}
		finally {
			cancel.run();
			DataSourceUtils.releaseConnection(connection, dataSource);
		}
	}

	/** Runs tasks after a few seconds. */
	@FunctionalInterface
	public interface Delay {

		/** Runs a task later, on another thread. */
		Runnable run(Runnable task);

	}

	/** The end of a transaction. */
	private interface Ending {

		void run(Connection connection) throws SQLException;

	}

	private static void explain(Lease lease, Connection waiting, DataSource dataSource) {
		String blockers = "";
		try (Connection other = dataSource.getConnection()) {
			blockers = Fence.blockers(waiting, other);
		}
		catch (SQLException ex) {
			logger.debug("The database does not tell what a transaction waits for", ex);
		}
		logger.warn(
				"A transaction under lock '{}' is blocked by an open transaction of a former holder{}. It goes on when "
						+ "that is committed or rolled back, or when its session is terminated",
				lease.lock(), blockers.isEmpty() ? "" : ": " + blockers);
	}

}
