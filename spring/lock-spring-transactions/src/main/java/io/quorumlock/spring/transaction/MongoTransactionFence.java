package io.quorumlock.spring.transaction;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;

import com.mongodb.MongoException;
import com.mongodb.client.ClientSession;
import com.mongodb.client.MongoDatabase;
import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.log.Loggers;
import io.quorumlock.mongodb.store.MongoFence;
import io.quorumlock.time.LogThrottle;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.core.Ordered;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.dao.DataAccessException;
import org.springframework.dao.InvalidDataAccessResourceUsageException;
import org.springframework.dao.PermissionDeniedDataAccessException;
import org.springframework.data.mongodb.MongoDatabaseFactory;
import org.springframework.data.mongodb.MongoDatabaseUtils;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/**
 * Fences the transactions of {@code MongoTransactionManager} that run under a lock.
 * {@link MongoFence} explains the fence collection. This class decides when a transaction
 * enters it, by the same rules as {@link TransactionFence}: a new transaction enters with
 * all locks of its thread, and a running transaction with each lock that is taken.
 * Read-only transactions and locks with several permits do not enter.
 * <p>
 * Behind a router, the token is raised at the same moment, but the transaction enters
 * only before its commit. A router can repeat only the first statement of a transaction
 * when a collection is new or its data has moved, so that statement has to be the
 * application's. The next holder then does not wait for an open transaction, but keeps it
 * from committing.
 * <p>
 * The requests use the application's client, on the thread of the transaction.
 * Thread-safe.
 */
public final class MongoTransactionFence implements NonJdbcFence {

	private static final Logger logger = Loggers.get(MongoTransactionFence.class);

	private final LogThrottle blockedWarnings = new LogThrottle(logger);

	/** The open transactions of each thread that may write, including suspended ones. */
	private final ThreadLocal<List<Transaction>> open = ThreadLocal.withInitial(ArrayList::new);

	/** How the transactions are fenced, for each database that has been prepared. */
	private final Map<Database, Fencing> prepared = new ConcurrentHashMap<>();

	private final UnfencedReaderWarning lateReaders = new UnfencedReaderWarning();

	private final MongoFence fence;

	private final Function<LockName, List<String>> names;

	private final TransactionFence.Delay later;

	private final boolean isRequired;

	private final Ticker ticker;

	private final @Nullable Duration waitTime;

	private volatile Consumer<Lease> onRefusal = (lease) -> {
	};

	/**
	 * Creates a fence for transactions.
	 * @param names returns the stored names of a lock
	 * @param later runs tasks after a few seconds
	 * @param isRequired whether transactions fail if the fence collection cannot be used.
	 * Otherwise, they are not fenced, and a warning says so
	 * @param waitTime how long to wait for former holders, or {@code null} for the
	 * default
	 */
	public MongoTransactionFence(Ticker ticker, Function<LockName, List<String>> names, TransactionFence.Delay later,
			boolean isRequired, @Nullable Duration waitTime) {
		this.fence = new MongoFence(ticker);
		this.ticker = ticker;
		this.waitTime = waitTime;
		this.names = names;
		this.later = later;
		this.isRequired = isRequired;
	}

	/** Sets the listener for refused leases. It runs before the caller learns of it. */
	public void onRefusal(Consumer<Lease> listener) {
		this.onRefusal = listener;
	}

	/**
	 * Creates the fence collection in the current database of a factory, unless that has
	 * already happened.
	 * @return whether the transactions of that database are fenced
	 */
	public boolean prepare(MongoDatabaseFactory factory) {
		return fencingOf(factory) != Fencing.NONE;
	}

	private Fencing fencingOf(MongoDatabaseFactory factory) {
		MongoDatabase database = factory.getMongoDatabase();
		Database key = new Database(factory, database.getName());
		Fencing known = this.prepared.get(key);
		if (known != null) {
			return known;
		}
		DataAccessException obstacle = prepareCollection(database);
		if (obstacle != null && this.isRequired) {
			throw obstacle;
		}
		Fencing fencing = Fencing.NONE;
		if (obstacle == null) {
			fencing = MongoFence.isRouted(database) ? Fencing.ROUTED : Fencing.DIRECT;
		}
		if (this.prepared.put(key, fencing) == null && obstacle != null) {
			logger.warn("{}, and restart the application", obstacle.getMessage());
		}
		return fencing;
	}

	/** Returns what keeps the fence collection from being used, if anything does. */
	private @Nullable DataAccessException prepareCollection(MongoDatabase database) {
		try {
			MongoFence.Owner owner = this.fence.prepare(database);
			if (owner == MongoFence.Owner.APPLICATION) {
				return new InvalidDataAccessResourceUsageException(
						"MongoDB transactions under a lock cannot be fenced, because the collection '"
								+ MongoFence.COLLECTION + "' in the database '" + database.getName()
								+ "' does not belong to the lock library, which has left it unchanged. Rename that "
								+ "collection, or set 'lock.fence-transactions' to false");
			}
			if (owner == MongoFence.Owner.BOTH) {
				logger.warn("The collection '{}' in the database '{}' has documents of the lock library and other "
						+ "documents. If it has the index 'usedAt_1', MongoDB deletes every document whose field "
						+ "'usedAt' is a week old. Move the other documents to another collection, or set "
						+ "'lock.fence-transactions' to false and drop that index", MongoFence.COLLECTION,
						database.getName());
			}
			return null;
		}
		catch (MongoException ex) {
			if (!MongoFence.isForbidden(ex)) {
				throw ex;
			}
			return new PermissionDeniedDataAccessException(
					"MongoDB transactions under a lock cannot be fenced, because the user may not write to "
							+ "the collection '" + MongoFence.COLLECTION
							+ "'. Grant the role 'readWrite' on the database '" + database.getName() + "'",
					ex);
		}
	}

	/**
	 * Fences a transaction that has just begun with all locks of this thread. If that
	 * fails, so does the commit.
	 * @return the refusal with which to abort the transaction, or {@code null} if the
	 * transaction may continue
	 */
	public @Nullable CommitRefusal begin(MongoDatabaseFactory factory, TransactionExecution execution) {
		if (execution.isReadOnly() || !TransactionSynchronizationManager.isSynchronizationActive()) {
			return null;
		}
		Transaction transaction = new Transaction(factory, MongoSessions.of(execution));
		this.open.get().add(transaction);
		TransactionSynchronizationManager.registerSynchronization(transaction);
		List<Lease> leases = LeaseScope.all().stream().filter(FenceTokenSelector::canFence).toList();
		try {
			if (!leases.isEmpty() && prepare(factory)) {
				raiseAndEnter(transaction, leases);
			}
		}
		catch (RuntimeException ex) {
			transaction.refusal = translate(factory, ex);
		}
		catch (Error ex) {
			transaction.refusal = ex;
		}
		return (transaction.refusal != null) ? new CommitRefusal(transaction.refusal) : null;
	}

	private void raiseAndEnter(Transaction transaction, List<Lease> leases) {
		MongoDatabase outside = transaction.factory.getMongoDatabase();
		List<Entry> entries = leases.stream()
			.flatMap((lease) -> transaction.reserve(outside.getName(), lease).stream())
			.toList();
		FenceWait wait = new FenceWait(this.waitTime, leases, this.ticker);
		boolean isRouted = fencingOf(transaction.factory) == Fencing.ROUTED;
		if (isRouted) {
			// Nothing else refuses a former holder before its method runs, or lets a
			// restarted shard look up the fence collection
			entries.forEach((entry) -> entry.slots().forget());
		}
		// The first statement takes the snapshot, which must show all raised tokens
		entries.forEach((entry) -> requireLatest(entry, wait, (seconds) -> entry.slots().raise(outside, seconds)));
		MongoDatabase inside = MongoDatabaseUtils.getDatabase(transaction.factory);
		if (isRouted && !transaction.isCommitting) {
			transaction.atCommit.add(() -> entries
				.forEach((entry) -> enter(entry, inside, outside, new FenceWait(this.waitTime, leases, this.ticker))));
		}
		else {
			entries.forEach((entry) -> enter(entry, inside, outside, wait));
		}
	}

	private void enter(Entry entry, MongoDatabase inside, MongoDatabase outside, FenceWait wait) {
		RuntimeException failure;
		try {
			if (entry.slots().enter(inside)) {
				return;
			}
			failure = new ConcurrencyFailureException("The token of lock '" + entry.lease().lock()
					+ "' was removed from the fence collection. Repeat the transaction");
		}
		catch (MongoException ex) {
			if (!MongoFence.isConflict(ex)) {
				throw ex;
			}
			entry.slots().forget();
			failure = ex;
		}
		requireLatest(entry, wait, (seconds) -> !entry.slots().isOvertaken(outside, seconds));
		throw failure;
	}

	/**
	 * Sends a request that may wait for former holders, and throws if it finds a later
	 * holder.
	 * @param isLatest the request, which gets the seconds that it may take
	 */
	private void requireLatest(Entry entry, FenceWait wait, IntPredicate isLatest) {
		Runnable cancel = this.later.run(() -> this.blockedWarnings.atWarn()
			.log("A MongoDB transaction under lock '{}' is blocked, probably by an open transaction of a former "
					+ "holder. It goes on when that transaction ends, or fails after 'lock.fence-wait-time'. It "
					+ "may also be waiting for a new primary. If that happens often, look for instances that "
					+ "freeze, and for transactions that outlast their lock", entry.lease().lock()));
		try {
			if (!isLatest.test(wait.secondsLeft())) {
				throw refuse(entry.lease());
			}
		}
		catch (MongoException ex) {
			if (MongoFence.isTimeout(ex)) {
				throw new FenceTimeoutException(
						wait.timedOut(entry.lease(), List.of(), "transactionLifetimeLimitSeconds"), ex);
			}
			throw ex;
		}
		finally {
			cancel.run();
		}
	}

	/**
	 * A role is skipped, because the leader's other transactions would have to wait for
	 * these transactions. A reader is skipped for the same reason, with a warning.
	 */
	@Override
	public void join(Lease lease) {
		if (TransactionPhases.isCommitting() || lease.lock().isRole() || !FenceTokenSelector.canFence(lease)) {
			return;
		}
		for (Transaction transaction : this.open.get()) {
			try {
				if (!transaction.isSuspended() && prepare(transaction.factory)) {
					join(transaction, lease);
				}
			}
			catch (RuntimeException ex) {
				RuntimeException translated = translate(transaction.factory, ex);
				transaction.refusal = translated;
				throw translated;
			}
			catch (Error ex) {
				transaction.refusal = ex;
				throw ex;
			}
		}
	}

	@Override
	public boolean covers(TransactionExecution transaction) {
		return MongoSessions.of(transaction) != null;
	}

	private void join(Transaction transaction, Lease lease) {
		if (FenceTokenSelector.isReader(lease)) {
			this.lateReaders.warn(lease);
			return;
		}
		boolean isRouted = fencingOf(transaction.factory) == Fencing.ROUTED;
		if (isRouted && transaction.hasNoRouterYet()) {
			raiseAndEnter(transaction, List.of(lease));
			return;
		}
		MongoDatabase inside = MongoDatabaseUtils.getDatabase(transaction.factory);
		for (Entry entry : transaction.reserve(inside.getName(), lease)) {
			if (isRouted) {
				entry.slots().locate(transaction.factory.getMongoDatabase());
			}
			if (!entry.slots().join(inside)) {
				throw refuse(lease);
			}
			transaction.joined.add(entry.token());
		}
	}

	private LeaseLostException refuse(Lease lease) {
		this.onRefusal.accept(lease);
		return new LeaseLostException(lease.lock(), Duration.ZERO, lease.fencingToken(),
				"has ended, as a later holder has begun a transaction");
	}

	private static RuntimeException translate(MongoDatabaseFactory factory, RuntimeException failure) {
		DataAccessException translated = (failure instanceof MongoException)
				? factory.getExceptionTranslator().translateExceptionIfPossible(failure) : null;
		return (translated != null) ? translated : failure;
	}

	/** Whether transactions are fenced, and whether they go through a router. */
	private enum Fencing {

		NONE, DIRECT, ROUTED

	}

	private record Database(MongoDatabaseFactory factory, String name) {
	}

	/** The token of one stored name, or all tokens of a writer, in one database. */
	private record Token(String database, Map<String, Long> values) {
	}

	private record Entry(Lease lease, Token token, MongoFence.Slots slots) {
	}

	/** An open transaction, which frees its slots when it ends. */
	private final class Transaction implements TransactionSynchronization {

		private final MongoDatabaseFactory factory;

		private final @Nullable Object session;

		private final List<Entry> entries = new ArrayList<>();

		/** The tokens that this transaction has raised, but not yet committed. */
		private final Set<Token> joined = new HashSet<>();

		private final @Nullable ClientSession driverSession;

		/** The steps that enter with the slots that are only raised so far. */
		private final List<Runnable> atCommit = new ArrayList<>();

		private boolean isCommitting;

		private @Nullable Throwable refusal;

		Transaction(MongoDatabaseFactory factory, @Nullable ClientSession driverSession) {
			this.factory = factory;
			this.driverSession = driverSession;
			this.session = TransactionSynchronizationManager.getResource(factory);
		}

		/** The driver chooses the router with the first statement. */
		private boolean hasNoRouterYet() {
			return this.driverSession != null && this.driverSession.getPinnedServerAddress() == null;
		}

		private boolean isSuspended() {
			return !Objects.equals(this.session, TransactionSynchronizationManager.getResource(this.factory));
		}

		/**
		 * Reserves the slots with which this transaction has yet to enter. It needs none
		 * if a suspended transaction has joined with the same token. That transaction
		 * keeps other holders out, and would keep this transaction waiting.
		 */
		private List<Entry> reserve(String database, Lease lease) {
			List<Entry> added = new ArrayList<>();
			for (Map<String, Long> tokens : FenceTokenSelector.of(lease, MongoTransactionFence.this.names)) {
				Token token = new Token(database, tokens);
				if (this.entries.stream().noneMatch((entry) -> entry.token().equals(token))
						&& MongoTransactionFence.this.open.get()
							.stream()
							.noneMatch((other) -> other.joined.contains(token))) {
					Entry entry = new Entry(lease, token, MongoTransactionFence.this.fence.reserve(database, tokens));
					this.entries.add(entry);
					added.add(entry);
				}
			}
			return added;
		}

		/** Comes first, because other callbacks may begin the next transaction. */
		@Override
		public int getOrder() {
			return Ordered.HIGHEST_PRECEDENCE;
		}

		@Override
		public void beforeCommit(boolean readOnly) {
			if (this.refusal != null) {
				ReflectionUtils.rethrowRuntimeException(this.refusal);
			}
			this.isCommitting = true;
			try {
				this.atCommit.forEach(Runnable::run);
			}
			catch (RuntimeException ex) {
				throw translate(this.factory, ex);
			}
		}

		@Override
		public void afterCommit() {
			afterCompletion(STATUS_COMMITTED);
		}

		@Override
		public void afterCompletion(int status) {
			if (MongoTransactionFence.this.open.get().remove(this)) {
				this.entries.forEach((entry) -> entry.slots().release());
			}
		}

	}

}
