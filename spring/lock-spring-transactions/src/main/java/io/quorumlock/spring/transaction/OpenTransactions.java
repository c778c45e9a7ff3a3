package io.quorumlock.spring.transaction;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.ResourceTransactionManager;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Knows the open transactions of each thread. Spring itself shows only the innermost one.
 * <p>
 * If the application has several transaction managers, each of them gets a
 * {@link Tracker}, which records all its transactions. With one manager, only the
 * innermost transaction can be written to. It is then looked up on demand, so that other
 * transactions cost nothing. Thread-safe.
 */
final class OpenTransactions {

	/** The transactions of each thread, the outermost first. */
	private static final ThreadLocal<@Nullable List<OpenTransaction>> OF_THREAD = new ThreadLocal<>();

	private final boolean severalManagers;

	OpenTransactions(boolean severalManagers) {
		this.severalManagers = severalManagers;
	}

	boolean hasSeveralManagers() {
		return this.severalManagers;
	}

	/**
	 * Returns the transactions to which code on this thread can write, and which take
	 * part in Spring's synchronization. The result tells later whether they are over.
	 */
	static List<OpenTransaction> writing() {
		// Once its commit has begun, a transaction would not report that it is over
		if (SpringTransaction.isActive() && all().stream().noneMatch(OpenTransaction::isInnermost)
				&& !TransactionPhases.isCommitting()) {
			add(new OpenTransaction(null, TransactionSynchronizationManager.isCurrentTransactionReadOnly()));
		}
		return all().isEmpty() ? List.of()
				: running().stream().filter((each) -> each.mayWrite() && each.hasSynchronizations()).toList();
	}

	/**
	 * Returns the transactions that are not suspended, the outermost first. Each manager
	 * has at most one. With a single manager, the list may be incomplete.
	 */
	static List<OpenTransaction> running() {
		List<OpenTransaction> running = new ArrayList<>();
		for (OpenTransaction transaction : all()) {
			running.removeIf((earlier) -> earlier.manager() == transaction.manager());
			if (!transaction.isOver() && !transaction.isSuspended()) {
				running.add(transaction);
			}
		}
		return running;
	}

	/** Returns the leases that these transactions keep, the oldest first. */
	List<SharedLease> kept() {
		List<OpenTransaction> all = this.severalManagers ? all() : List.of();
		return all.isEmpty() ? List.of() : all.stream().flatMap((each) -> each.kept().stream()).toList();
	}

	/** Returns the known transactions of this thread, the outermost first. */
	static List<OpenTransaction> all() {
		List<OpenTransaction> all = OF_THREAD.get();
		if (all == null) {
			return List.of();
		}
		all.removeIf(OpenTransaction::isComplete);
		return all;
	}

	private static void add(OpenTransaction transaction) {
		List<OpenTransaction> all = OF_THREAD.get();
		if (all == null) {
			all = new ArrayList<>(2);
			OF_THREAD.set(all);
		}
		all.add(transaction);
		if (transaction.hasSynchronizations()) {
			TransactionSynchronizationManager.registerSynchronization(transaction);
		}
		List<OpenTransaction> list = all;
		Thread thread = Thread.currentThread();
		// Otherwise, a pooled thread would refer to the application until its next call
		transaction.whenComplete(() -> {
			if (Thread.currentThread() == thread) {
				list.remove(transaction);
			}
		});
	}

	/** Records the transactions of one manager, which it also stands for. */
	static final class Tracker implements TransactionExecutionListener {

		private final @Nullable ResourceTransactionManager manager;

		private final @Nullable AbstractPlatformTransactionManager owner;

		/** Creates a tracker for a manager, which may be unknown. */
		Tracker(@Nullable TransactionManager manager) {
			this.manager = (manager instanceof ResourceTransactionManager withResource) ? withResource : null;
			this.owner = (manager instanceof AbstractPlatformTransactionManager blocking) ? blocking : null;
		}

		/** Returns the key under which the manager binds its resource, if known. */
		@Nullable Object resourceKey() {
			return (this.manager != null) ? this.manager.getResourceFactory() : null;
		}

		@Override
		public void afterBegin(TransactionExecution transaction, @Nullable Throwable beginFailure) {
			if (beginFailure == null && TransactionPhases.isWhole(transaction)
					&& transaction instanceof DefaultTransactionStatus status) {
				try {
					track(status);
				}
				catch (Error ex) {
					new CommitRefusal(ex).apply(this.owner, this, transaction);
				}
			}
		}

		private void track(DefaultTransactionStatus status) {
			Object key = resourceKey();
			Object resource = (key != null) ? TransactionSynchronizationManager.getResource(key) : null;
			add(new OpenTransaction(new OpenTransaction.Origin(this, status, key, resource, LeaseScope.shared(true)),
					status.isReadOnly()));
		}

		@Override
		public void beforeCommit(TransactionExecution transaction) {
			OpenTransaction open = find(transaction);
			if (open != null) {
				open.kept().forEach(SpringTransaction::ensureHeldAtCommit);
			}
		}

		@Override
		public void afterCommit(TransactionExecution transaction, @Nullable Throwable commitFailure) {
			complete(transaction);
		}

		@Override
		public void afterRollback(TransactionExecution transaction, @Nullable Throwable rollbackFailure) {
			complete(transaction);
		}

		private void complete(TransactionExecution transaction) {
			OpenTransaction open = find(transaction);
			if (open != null) {
				open.complete();
			}
		}

		private static @Nullable OpenTransaction find(TransactionExecution transaction) {
			if (TransactionPhases.isWhole(transaction)) {
				for (OpenTransaction open : all()) {
					if (TransactionPhases.isSame(open.execution(), transaction)) {
						return open;
					}
				}
			}
			return null;
		}

	}

}
