package io.quorumlock.spring.transaction;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionManager;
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

	private final boolean severalManagers;

	/** The transactions of each thread, the outermost first. */
	@SuppressWarnings("ThreadLocalUsage") // Each application has its own transactions
	private final ThreadLocal<@Nullable List<OpenTransaction>> ofThread = new ThreadLocal<>();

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
	List<OpenTransaction> writing() {
		// Once its commit has begun, a transaction would not report that it is over
		if (SpringTransaction.isActive() && all().stream().noneMatch(OpenTransaction::isInnermost)
				&& !LeaseTransactionListener.isInnermostCommitting()) {
			add(new OpenTransaction(null, TransactionSynchronizationManager.isCurrentTransactionReadOnly()));
		}
		return all().isEmpty() ? List.of()
				: running().stream().filter((each) -> each.mayWrite() && each.hasSynchronizations()).toList();
	}

	/**
	 * Returns the transactions that are not suspended, the outermost first. Each manager
	 * has at most one. With a single manager, the list may be incomplete.
	 */
	List<OpenTransaction> running() {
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

	private List<OpenTransaction> all() {
		List<OpenTransaction> all = this.ofThread.get();
		if (all == null) {
			return List.of();
		}
		all.removeIf(OpenTransaction::isComplete);
		return all;
	}

	private void add(OpenTransaction transaction) {
		List<OpenTransaction> all = this.ofThread.get();
		if (all == null) {
			all = new ArrayList<>(2);
			this.ofThread.set(all);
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
	final class Tracker implements TransactionExecutionListener {

		private final @Nullable ResourceTransactionManager manager;

		/** Creates a tracker for a manager, which may be unknown. */
		Tracker(@Nullable TransactionManager manager) {
			this.manager = (manager instanceof ResourceTransactionManager withResource) ? withResource : null;
		}

		@Override
		public void afterBegin(TransactionExecution transaction, @Nullable Throwable beginFailure) {
			// A reactive transaction has another kind of status, and belongs to no thread
			if (beginFailure == null && transaction instanceof DefaultTransactionStatus status && !status.isNested()) {
				Object key = (this.manager != null) ? this.manager.getResourceFactory() : null;
				Object resource = (key != null) ? TransactionSynchronizationManager.getResource(key) : null;
				add(new OpenTransaction(
						new OpenTransaction.Origin(this, status, key, resource, LeaseScope.shared(true)),
						status.isReadOnly()));
			}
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

		private @Nullable OpenTransaction find(TransactionExecution transaction) {
			if (transaction instanceof DefaultTransactionStatus status && status.hasTransaction()
					&& !status.isNested()) {
				for (OpenTransaction open : all()) {
					// The rollback of a refused transaction may come with a copy of its
					// status
					if (open.execution() instanceof DefaultTransactionStatus own
							&& own.getTransaction() == status.getTransaction()) {
						return open;
					}
				}
			}
			return null;
		}

	}

}
