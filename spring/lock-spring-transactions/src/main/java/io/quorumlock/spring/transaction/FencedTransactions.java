package io.quorumlock.spring.transaction;

import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

import javax.sql.DataSource;

import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.jdbc.fence.FenceTable;

import org.springframework.core.Ordered;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Remembers with which locks the open transactions of the calling thread have entered a
 * fence table. A suspended transaction keeps its row locked, and so also protects the
 * next transaction under the same lock. That next transaction must skip the table, or it
 * would wait forever.
 */
final class FencedTransactions {

	private final ThreadLocal<Map<FencedTransaction, Map<ConnectionHolder, List<FenceTable>>>> passed = ThreadLocal
		.withInitial(HashMap::new);

	/** The fence checks of the open transactions of all threads. */
	private final Set<End> open = ConcurrentHashMap.newKeySet();

	/** Whether an open transaction of any thread has passed with a token of a lock. */
	boolean isOpen(long token, Predicate<LockName> lock) {
		return this.open.stream().anyMatch((end) -> end.check.token().value() == token && lock.test(end.check.lock()));
	}

	/** Whether this very transaction has passed with a lock. */
	boolean contains(Lease lease, DataSource dataSource, ConnectionHolder transaction) {
		return checks(lease, dataSource).containsKey(transaction);
	}

	/** Whether a transaction has passed with any lock. */
	boolean contains(ConnectionHolder transaction) {
		return this.passed.get().values().stream().anyMatch((checks) -> checks.containsKey(transaction));
	}

	/**
	 * Whether an open transaction of the thread has passed with an earlier lease on a key
	 * of the lock.
	 */
	boolean containsEarlier(Lease lease) {
		LockName lock = lease.lock();
		return this.passed.get()
			.keySet()
			.stream()
			.filter((earlier) -> earlier.lock().name().equals(lock.name())
					&& !earlier.token().equals(lease.fencingToken()))
			.anyMatch((earlier) -> earlier.lock().keys().equals(lock.keys())
					|| !Collections.disjoint(earlier.lock().keys(), lock.keys()));
	}

	/** The tables that any open transaction of the thread has passed with a lock. */
	List<FenceTable> tables(Lease lease, DataSource dataSource) {
		return checks(lease, dataSource).values().stream().flatMap(List::stream).toList();
	}

	private Map<ConnectionHolder, List<FenceTable>> checks(Lease lease, DataSource dataSource) {
		return this.passed.get()
			.getOrDefault(new FencedTransaction(lease.lock(), lease.fencingToken(), dataSource), Map.of());
	}

	/** Records a fence check, until its transaction ends. */
	void add(Lease lease, DataSource dataSource, ConnectionHolder transaction, List<FenceTable> tables) {
		OpenTransaction outer = BoundConnections.outerOwnerOf(transaction);
		if (outer == null && !TransactionSynchronizationManager.isSynchronizationActive()) {
			return;
		}
		FencedTransaction check = new FencedTransaction(lease.lock(), lease.fencingToken(), dataSource);
		this.passed.get().computeIfAbsent(check, (key) -> new HashMap<>()).put(transaction, tables);
		End end = new End(check, transaction);
		this.open.add(end);
		if (outer == null) {
			TransactionSynchronizationManager.registerSynchronization(end);
			return;
		}
		// Spring would report the end of the innermost transaction instead
		outer.whenComplete(end::forget);
		OpenTransactions.all().forEach((each) -> each.addSavepointListener(end));
	}

	private void remove(FencedTransaction check, ConnectionHolder transaction) {
		this.passed.get().computeIfPresent(check, (key, checks) -> {
			checks.remove(transaction);
			return checks.isEmpty() ? null : checks;
		});
	}

	private record FencedTransaction(LockName lock, FencingToken token, DataSource dataSource) {
	}

	/**
	 * Forgets a fence check when its transaction ends, or is rolled back to a savepoint
	 * that was set before the fence check.
	 */
	private final class End implements TransactionSynchronization {

		private final FencedTransaction check;

		private final ConnectionHolder transaction;

		private final Set<Object> laterSavepoints = new HashSet<>();

		End(FencedTransaction check, ConnectionHolder transaction) {
			this.check = check;
			this.transaction = transaction;
		}

		void forget() {
			FencedTransactions.this.open.remove(this);
			remove(this.check, this.transaction);
		}

		/** Comes first, because other callbacks may begin the next transaction. */
		@Override
		public int getOrder() {
			return Ordered.HIGHEST_PRECEDENCE;
		}

		@Override
		public void savepoint(Object savepoint) {
			this.laterSavepoints.add(savepoint);
		}

		@Override
		public void savepointRollback(Object savepoint) {
			if (!this.laterSavepoints.contains(savepoint)) {
				forget();
			}
		}

		@Override
		public void afterCommit() {
			forget();
		}

		@Override
		public void afterCompletion(int status) {
			forget();
		}

	}

}
