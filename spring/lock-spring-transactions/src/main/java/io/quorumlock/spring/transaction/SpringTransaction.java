package io.quorumlock.spring.transaction;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import io.quorumlock.internal.CombinedLease;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.spring.method.DeclaredNames;
import io.quorumlock.spring.method.call.AmbientTransaction;
import io.quorumlock.spring.method.call.LockedWork;
import io.quorumlock.spring.method.call.MethodCall;
import io.quorumlock.spring.reads.SessionCacheRefresher;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Connects a lock to the Spring transaction that is already running on the calling
 * thread. {@link WithinTransaction} decides whether the lock is kept until that
 * transaction ends. With several transaction managers, that is the innermost transaction,
 * and also the one that the {@link JoinedTransactionFinder} names.
 */
public final class SpringTransaction implements AmbientTransaction {

	private final Function<LockName, WithinTransaction> policy;

	private final Supplier<@Nullable TransactionFence> fence;

	private final Supplier<@Nullable NonJdbcFence> furtherFence;

	private final @Nullable SessionCacheRefresher reads;

	private final ReactiveTransactionWarning reactive = new ReactiveTransactionWarning();

	private final MissingFenceWarning missingFence;

	private final OpenTransactions open;

	private final JoinedTransactionFinder joined;

	/** Creates the link to the transactions of all calling threads. */
	public SpringTransaction(Function<LockName, WithinTransaction> policy, Supplier<@Nullable TransactionFence> fence,
			Supplier<@Nullable NonJdbcFence> furtherFence, TransactionListeners listeners, BeanFactory beans) {
		this.policy = policy;
		this.fence = fence;
		this.furtherFence = furtherFence;
		this.missingFence = listeners.missingFence();
		this.reads = listeners.reads();
		this.open = listeners.open();
		this.joined = new JoinedTransactionFinder(this.open, beans);
	}

	@Override
	public @Nullable Object watch(LockedWork work, LockedCall call) throws Throwable {
		RollbackSynchronization rollback = RollbackSynchronization
			.begin((work instanceof MethodCall method) ? method : null);
		if (rollback == null) {
			return EndedTransaction.isCurrent() ? EndedTransaction.around(call) : call.run();
		}
		Throwable failure = null;
		try {
			return call.run();
		}
		catch (Throwable ex) {
			failure = ex;
			throw ex;
		}
		finally {
			rollback.end(failure);
		}
	}

	@Override
	public void check(LockName lock) {
		if (isActive() && this.policy.apply(lock) == WithinTransaction.REFUSE) {
			throw new IllegalStateException("Lock '" + lock + "' is taken within a transaction, whose snapshot may be "
					+ "older than the lock. Take the lock before the transaction begins, or set "
					+ "lock.transaction to DEFER, which keeps the lock until the transaction ends"
					+ (lock.isRole() ? "" : ". If " + DeclaredNames.propertyOf(lock, "transaction")
							+ " is set, change that instead"));
		}
	}

	@Override
	public List<SharedLease> kept() {
		Kept innermost = bound();
		if (innermost == null) {
			return this.open.kept();
		}
		List<SharedLease> leases = new ArrayList<>();
		for (Kept kept = innermost; kept != null; kept = kept.outer) {
			leases.addAll(0, kept.leases);
		}
		leases.addAll(0, this.open.kept());
		return leases;
	}

	@Override
	public @Nullable CompletionStage<Void> keep(SharedLease lease) {
		if (!isActive() || (lease.isBorrowed() && TransactionSynchronizationManager.isCurrentTransactionReadOnly())) {
			return null;
		}
		enter(lease);
		if (isImmediate(lease.lease())) {
			return null;
		}
		Kept kept = bound();
		if (kept == null || kept.suspended) {
			kept = new Kept((kept != null) ? kept.outer : null, false);
			TransactionSynchronizationManager.registerSynchronization(kept);
			bind(kept);
		}
		kept.leases.add(lease);
		if (lease.lease() instanceof WatchedLease watched) {
			watched.keepUntil(kept.completion);
		}
		return kept.completion;
	}

	@Override
	public @Nullable Scope beforeWork(LockedWork work, SharedLease shared, boolean acquired) {
		if (shared.lease() instanceof WatchedLease watched) {
			watched.settle();
		}
		boolean immediate = isImmediate(shared.lease());
		OpenTransaction outer = immediate ? null : this.joined.find(work, shared, acquired);
		if (outer != null) {
			shared.parts().forEach((part) -> keepIn(outer, part));
		}
		return (this.reads != null)
				? this.reads.beforeWork(work, shared, acquired, !immediate && isYoungerThanTransaction(shared)) : null;
	}

	/**
	 * A lease that the caller has brought along is taken to be older, unless it is known
	 * not to be.
	 */
	private static boolean isYoungerThanTransaction(SharedLease shared) {
		return !shared.isBorrowed()
				|| (shared.lease() instanceof WatchedLease watched && watched.wasAcquiredInCurrentTransaction());
	}

	/** Lets a transaction keep a lease, although it is not the innermost transaction. */
	private void keepIn(OpenTransaction outer, SharedLease lease) {
		if (!outer.keep(lease)) {
			return;
		}
		if (lease.lease() instanceof WatchedLease watched) {
			watched.keepUntil(outer.completion());
		}
		TransactionExecution execution = outer.execution();
		TransactionFence found = this.fence.get();
		if (found != null && execution != null) {
			found.join(lease.lease(), execution);
		}
	}

	@Override
	public void enter(SharedLease lease) {
		if (isImmediate(lease.lease())) {
			return;
		}
		TransactionFence found = this.fence.get();
		NonJdbcFence further = this.furtherFence.get();
		for (Lease part : CombinedLease.partsOf(lease.lease())) {
			if (found != null) {
				found.join(part);
			}
			this.missingFence.check(part);
			if (further != null) {
				further.join(part);
			}
		}
	}

	@Override
	public void acquiredReactively(MethodCall call, Lease lease, Function<Class<?>, @Nullable Object> context) {
		if (!isImmediate(lease)) {
			this.reactive.check(call, lease, context);
		}
	}

	/** Returns whether a lease leaves the caller's transaction alone. */
	boolean isImmediate(Lease lease) {
		return lease != LeaseScope.unlocked() && this.policy.apply(lease.lock()) == WithinTransaction.IMMEDIATE;
	}

	private @Nullable Kept bound() {
		if (TransactionSynchronizationManager.getResourceMap().isEmpty()) {
			// The usual case needs no lookup
			return null;
		}
		Kept kept = (Kept) TransactionSynchronizationManager.getResource(this);
		// JTA may complete a transaction on another thread, which cannot unbind it here
		return (kept != null && kept.completion.isDone()) ? null : kept;
	}

	private void bind(Kept kept) {
		TransactionSynchronizationManager.unbindResourceIfPossible(this);
		TransactionSynchronizationManager.bindResource(this, kept);
	}

	/** Keeps a transaction from committing if a lease that it keeps has ended. */
	static void ensureHeldAtCommit(SharedLease kept) {
		try {
			kept.lease().ensureHeld();
		}
		catch (LeaseLostException ex) {
			if (!kept.isBorrowed()) {
				throw ex;
			}
			LeaseLostException explained = new LeaseLostException(ex.getLock(), Duration.ZERO, ex.getToken(),
					"has ended before the commit of a transaction in which LockTemplate ran a block under it. If your "
							+ "code releases the lease that early, begin the transaction inside the block, or let "
							+ "LockTemplate take the lock");
			explained.initCause(ex);
			throw explained;
		}
	}

	static boolean isActive() {
		return TransactionSynchronizationManager.isActualTransactionActive()
				&& TransactionSynchronizationManager.isSynchronizationActive();
	}

	/**
	 * The leases that one transaction keeps until it ends. While the transaction is
	 * suspended, the thread still holds them, so an empty entry that refers to this entry
	 * is bound instead.
	 */
	private final class Kept implements TransactionSynchronization {

		private final @Nullable Kept outer;

		private final boolean suspended;

		private final List<SharedLease> leases = new ArrayList<>();

		private final CompletableFuture<Void> completion = new CompletableFuture<>();

		Kept(@Nullable Kept outer, boolean suspended) {
			this.outer = outer;
			this.suspended = suspended;
		}

		@Override
		public void suspend() {
			bind(new Kept(this, true));
		}

		@Override
		public void resume() {
			bind(this);
		}

		@Override
		public void beforeCommit(boolean readOnly) {
			this.leases.forEach(SpringTransaction::ensureHeldAtCommit);
		}

		@Override
		public void afterCompletion(int status) {
			TransactionSynchronizationManager.unbindResourceIfPossible(SpringTransaction.this);
			this.completion.complete(null);
		}

	}

}
