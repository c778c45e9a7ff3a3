package io.quorumlock.spring.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.internal.SharedLease;
import org.jspecify.annotations.Nullable;

import org.springframework.core.Ordered;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A transaction that is open on a thread, as {@link OpenTransactions} knows it. It can
 * keep leases even while a transaction of another manager runs within it.
 * <p>
 * Spring gives all synchronizations to the innermost transaction, and suspends those of
 * the others. Such a transaction is <em>displaced</em> here. Unless its own manager has
 * suspended it, code can still write to it. Only the thread of the transaction uses this
 * object, except that JTA may end the transaction on another thread.
 */
final class OpenTransaction implements TransactionSynchronization {

	/**
	 * What the manager has reported, or {@code null} if the transaction was looked up.
	 */
	private final @Nullable Origin origin;

	private final boolean readOnly;

	private final List<SharedLease> kept = new ArrayList<>(0);

	private final CompletableFuture<Void> completion = new CompletableFuture<>();

	private final List<TransactionSynchronization> savepointListeners = new ArrayList<>(0);

	private boolean displaced;

	private volatile boolean over;

	OpenTransaction(@Nullable Origin origin, boolean readOnly) {
		this.origin = origin;
		this.readOnly = readOnly;
	}

	boolean mayWrite() {
		return !this.readOnly && !isOver();
	}

	/** Returns whether the transaction has been committed or rolled back. */
	boolean isOver() {
		return this.over || isComplete();
	}

	/** Returns whether the transaction has also released its leases. */
	boolean isComplete() {
		return this.completion.isDone();
	}

	/** Returns whether this transaction has Spring's synchronizations at present. */
	boolean isInnermost() {
		return hasSynchronizations() && !this.displaced;
	}

	/** A transaction of Kafka, for example, has none by default. */
	boolean hasSynchronizations() {
		return this.origin == null || this.origin.status().isNewSynchronization();
	}

	/** Returns whether the transaction is known to be suspended by its own manager. */
	boolean isSuspended() {
		Origin known = this.origin;
		if (known == null) {
			return this.displaced;
		}
		return known.resourceKey() != null
				&& TransactionSynchronizationManager.getResource(known.resourceKey()) != known.resource();
	}

	/** Returns what identifies the manager, or {@code null} if it is unknown. */
	@Nullable Object manager() {
		return (this.origin != null) ? this.origin.manager() : null;
	}

	/** Two managers with the same resource take part in each other's transactions. */
	boolean isOf(Object manager, @Nullable Object resourceKey) {
		return this.origin != null && (this.origin.manager() == manager
				|| (resourceKey != null && resourceKey == this.origin.resourceKey()));
	}

	@Nullable TransactionExecution execution() {
		return (this.origin != null) ? this.origin.status() : null;
	}

	List<SharedLease> kept() {
		return this.kept;
	}

	/**
	 * Keeps a lease until the transaction is complete.
	 * @return {@code false} if the lease lasts that long anyway
	 */
	boolean keep(SharedLease lease) {
		if ((this.origin != null && this.origin.enclosing().contains(lease)) || this.kept.contains(lease)
				|| !lease.keepUntil(this.completion)) {
			return false;
		}
		this.kept.add(lease);
		return true;
	}

	CompletableFuture<Void> completion() {
		return this.completion;
	}

	void whenComplete(Runnable task) {
		CompletableFuture<Void> unused = this.completion.thenRun(task);
	}

	/** Passes on the savepoints, even if this transaction is displaced at present. */
	void addSavepointListener(TransactionSynchronization listener) {
		this.savepointListeners.add(listener);
	}

	void complete() {
		this.completion.complete(null);
	}

	/** Comes first, because other callbacks may release a lease or ask for a lock. */
	@Override
	public int getOrder() {
		return Ordered.HIGHEST_PRECEDENCE;
	}

	@Override
	public void suspend() {
		this.displaced = true;
	}

	@Override
	public void resume() {
		this.displaced = false;
	}

	@Override
	public void savepoint(Object savepoint) {
		this.savepointListeners.forEach((listener) -> listener.savepoint(savepoint));
	}

	@Override
	public void savepointRollback(Object savepoint) {
		this.savepointListeners.forEach((listener) -> listener.savepointRollback(savepoint));
	}

	@Override
	public void afterCommit() {
		this.over = true;
	}

	@Override
	public void afterCompletion(int status) {
		if (this.origin != null) {
			// No listener hears in time of the rollback that follows a failed callback
			TransactionPhases.ending(this.origin.status());
		}
		complete();
	}

	/**
	 * What is known about a transaction when it begins.
	 *
	 * @param manager identifies the transaction manager
	 * @param resourceKey the key under which the manager binds its resource, if known
	 * @param resource that resource, such as the holder of a connection
	 * @param enclosing the leases of the calls within which the transaction has begun
	 */
	record Origin(Object manager, DefaultTransactionStatus status, @Nullable Object resourceKey,
			@Nullable Object resource, List<SharedLease> enclosing) {
	}

}
