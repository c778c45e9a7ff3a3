package io.quorumlock.spring.reads;

import java.sql.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.method.call.AmbientTransaction;
import io.quorumlock.spring.method.call.LockedWork;
import io.quorumlock.spring.method.call.MethodCall;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Makes a locked method see what the previous holder of its lock has written, although
 * the caller has read the same data before. It refreshes each {@link SessionCache} of the
 * thread. If that is not possible, or if the caller's transaction reads from a snapshot,
 * it warns once for each method and reason. Each lock follows its own
 * {@link RefreshChoice}, even within another lock.
 * <p>
 * A former holder can still commit until a transaction of the new holder has passed the
 * fence. The moment of the refresh therefore depends on the transaction:
 * <ul>
 * <li>The caller's transaction has passed the fence already, so the caches are refreshed
 * at once.
 * <li>If the method begins a transaction, they are refreshed when it has begun.
 * <li>Any other method may read with or without a transaction. The caches are refreshed
 * at once, and again when its first writing transaction has begun.
 * </ul>
 * <p>
 * Roles and locks with several permits are left alone, because their calls run side by
 * side anyway. Only a block that the template runs under a work lease is refreshed,
 * because it has asked for that protection. A reader of a read-write lock is refreshed,
 * because it must see what the last writer has written. Thread-safe.
 */
public final class SessionCacheRefresher {

	private static final Logger logger = Loggers.get(SessionCacheRefresher.class);

	private static final String LOCK_FIRST = "Take the lock before the transaction begins, with all its keys";

	private final List<SessionCache> caches;

	private final List<SessionCache> cachesWithoutEntities;

	private final Function<LockName, RefreshChoice> choices;

	private final @Nullable TransactionAttributeSource attributes;

	private final SnapshotIsolation snapshots = new SnapshotIsolation();

	/** The innermost call of each thread that has cached data, but no transaction. */
	@SuppressWarnings("ThreadLocalUsage") // Each application has its own calls
	private final ThreadLocal<@Nullable CallFindings> outsideTransaction = new ThreadLocal<>();

	/**
	 * The same for the calls that leave entities alone. They are kept apart, so that they
	 * do not hide an outer call that still waits for its refresh.
	 */
	@SuppressWarnings("ThreadLocalUsage")
	private final ThreadLocal<@Nullable CallFindings> outsideTransactionWithoutEntities = new ThreadLocal<>();

	/**
	 * The transactional methods whose last call ended without a refresh. Their
	 * transaction manager may not report to this class, so their refresh is not
	 * postponed.
	 */
	private final Set<String> unseen = ConcurrentHashMap.newKeySet();

	private final WarnOnce warnOnce = new WarnOnce(logger);

	/** Has its own limit, so that many lock names cannot silence the other warnings. */
	private final WarnOnce warnOnceForLock = new WarnOnce(logger);

	/**
	 * Creates the guard for all threads.
	 * @param attributes tells which methods are transactional, if the application has any
	 */
	public SessionCacheRefresher(List<SessionCache> caches, Function<LockName, RefreshChoice> choices,
			@Nullable TransactionAttributeSource attributes) {
		this.caches = caches;
		this.cachesWithoutEntities = caches.stream().filter((cache) -> !cache.isOfEntities()).toList();
		this.choices = choices;
		this.attributes = attributes;
	}

	/**
	 * Does the work of {@link AmbientTransaction#beforeWork}.
	 * @param mayFollowSnapshot whether the lease may be younger than a running
	 * transaction
	 */
	public AmbientTransaction.@Nullable Scope beforeWork(LockedWork work, SharedLease shared, boolean acquired,
			boolean mayFollowSnapshot) {
		return mayBeOutdated(acquired, shared.isBorrowed())
				? begin(work::describe, propagation(work), mayFollowSnapshot) : null;
	}

	/**
	 * Does the same for an action of the lock manager.
	 * @param caller names the method that has passed the action
	 */
	public AmbientTransaction.@Nullable Scope beforeAction(Supplier<String> caller, boolean acquired) {
		return mayBeOutdated(acquired, false) ? begin(caller, TransactionDefinition.PROPAGATION_SUPPORTS, true) : null;
	}

	/** Notes what would be refreshed for a lease, without refreshing anything. */
	public EarlierReads earlierReads(Lease lease) {
		return (!TransactionSynchronizationManager.getResourceMap().isEmpty() && followsOtherHolders(lease, true))
				? EarlierReads.ofThread(caches(this.choices.apply(lease.lock()))) : EarlierReads.NONE;
	}

	private List<SessionCache> caches(RefreshChoice choice) {
		return (choice != RefreshChoice.OFF) ? this.caches : this.cachesWithoutEntities;
	}

	private ThreadLocal<@Nullable CallFindings> innermostCall(RefreshChoice choice) {
		return (choice != RefreshChoice.OFF) ? this.outsideTransaction : this.outsideTransactionWithoutEntities;
	}

	private static boolean mayBeOutdated(boolean acquired, boolean includesRoles) {
		return !TransactionSynchronizationManager.getResourceMap().isEmpty()
				&& followsOtherHolders(Lease.current(), includesRoles) && (acquired || PendingRefresh.exists());
	}

	private AmbientTransaction.@Nullable Scope begin(Supplier<String> name, int propagation,
			boolean mayFollowSnapshot) {
		LockName lock = Lease.current().lock();
		RefreshChoice choice = this.choices.apply(lock);
		CallFindings call = new CallFindings(name, innermostCall(choice).get(), this.warnOnce,
				new RefreshWarnings(lock, choice, this.warnOnceForLock));
		if (!isInTransaction()) {
			return outsideTransaction(call,
					propagation == TransactionDefinition.PROPAGATION_REQUIRED
							|| propagation == TransactionDefinition.PROPAGATION_REQUIRES_NEW
							|| propagation == TransactionDefinition.PROPAGATION_NESTED);
		}
		if (propagation == TransactionDefinition.PROPAGATION_REQUIRES_NEW
				|| propagation == TransactionDefinition.PROPAGATION_NOT_SUPPORTED) {
			PendingRefresh.add(choice);
			// The sessions of other transaction managers are not suspended
			return (propagation == TransactionDefinition.PROPAGATION_REQUIRES_NEW) ? awaitTransaction(call) : null;
		}
		withinTransaction(call, mayFollowSnapshot);
		return null;
	}

	private static boolean followsOtherHolders(Lease lease, boolean includesRoles) {
		return lease != LeaseScope.unlocked() && (includesRoles || !lease.lock().isRole()) && lease.permits() == 1;
	}

	private static boolean isInTransaction() {
		return TransactionSynchronizationManager.isActualTransactionActive()
				&& TransactionSynchronizationManager.isSynchronizationActive();
	}

	private int propagation(LockedWork work) {
		TransactionAttributeSource source = this.attributes;
		TransactionAttribute attribute = (source != null && work instanceof MethodCall method)
				? source.getTransactionAttribute(method.method(), method.targetClass()) : null;
		return (attribute != null) ? attribute.getPropagationBehavior() : TransactionDefinition.PROPAGATION_SUPPORTS;
	}

	private void withinTransaction(CallFindings call, boolean mayFollowSnapshot) {
		PendingRefresh.settle(call.choice());
		if (mayFollowSnapshot) {
			resources().forEach((key, resource) -> {
				if (this.snapshots.isMongoTransaction(resource)) {
					call.outdated("its caller's MongoDB transaction reads from a snapshot", LOCK_FIRST);
				}
				else if (this.snapshots.isJdbcSnapshot(key, resource)) {
					call.outdated("its caller's transaction reads from a snapshot (REPEATABLE READ or stricter)",
							LOCK_FIRST + ", or give the transaction the isolation level READ COMMITTED");
				}
			});
		}
		call.refreshJoined(() -> refreshCaches(call));
		call.checkAtCommit();
	}

	private AmbientTransaction.@Nullable Scope outsideTransaction(CallFindings call, boolean beginsTransaction) {
		boolean holdsData = false;
		for (Map.Entry<Object, Object> resource : resources().entrySet()) {
			for (SessionCache cache : caches(call.choice())) {
				holdsData |= cache.holdsData(resource.getValue());
				Connection kept = cache.keptConnection(resource.getValue());
				if (kept != null && this.snapshots.hasSnapshot(resource.getKey(), kept)) {
					call.outdated(
							"its caller has used a connection without auto-commit, which may still read from a "
									+ "snapshot",
							"Set 'spring.jpa.open-in-view' to false, or give the pool the isolation level "
									+ "READ COMMITTED");
				}
			}
		}
		if (!holdsData) {
			return null;
		}
		if (!beginsTransaction || (!this.unseen.isEmpty() && this.unseen.contains(call.name()))) {
			call.refresh(() -> refreshCaches(call));
		}
		return awaitTransaction(call);
	}

	private AmbientTransaction.Scope awaitTransaction(CallFindings call) {
		innermostCall(call.choice()).set(call);
		return () -> {
			innermostCall(call.choice()).set(call.outer());
			if (!call.hasTriedRefresh()) {
				this.unseen.add(call.name());
			}
			call.end();
		};
	}

	/**
	 * Continues the work for the thread's call, whose transaction has passed the fence.
	 */
	public void transactionBegun(boolean readOnly) {
		transactionBegun(this.outsideTransaction.get(), readOnly);
		transactionBegun(this.outsideTransactionWithoutEntities.get(), readOnly);
	}

	private void transactionBegun(@Nullable CallFindings call, boolean readOnly) {
		if (call == null || !isInTransaction()) {
			return;
		}
		if (!this.unseen.isEmpty()) {
			this.unseen.remove(call.name());
		}
		call.refreshInTransaction(readOnly, () -> refreshCaches(call));
		call.checkAtCommit();
	}

	private void refreshCaches(CallFindings call) {
		for (Object resource : resources().values()) {
			caches(call.choice()).forEach((cache) -> cache.refresh(resource, call));
		}
	}

	/** Returns a copy, because a refresh can bind further resources. */
	private static Map<Object, Object> resources() {
		return new HashMap<>(TransactionSynchronizationManager.getResourceMap());
	}

}
