package io.quorumlock.spring.transaction;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.quorumlock.spring.reads.SessionCacheRefresher;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.ConfigurableTransactionManager;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.TransactionManager;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;

/**
 * The library's listeners for transactions. Normally each of them is {@linkplain #addTo
 * added} to a transaction manager at its own place. This object is itself a listener that
 * calls them all, for a transaction manager that is created too early for that.
 */
public final class TransactionListeners implements TransactionExecutionListener {

	private final LeaseTransactionListener leases;

	private final MissingFenceWarning missingFence = new MissingFenceWarning();

	private final @Nullable SessionCacheRefresher reads;

	private final OpenTransactions open;

	private final LeaseWatcher watcher;

	private final List<TransactionExecutionListener> unbound;

	/**
	 * Creates the listeners.
	 * @param reads deals with the data that was read before a lock, or {@code null} to
	 * leave that data alone
	 * @param severalManagers whether the application has more than one transaction
	 * manager
	 */
	public TransactionListeners(Supplier<@Nullable TransactionFence> fence, @Nullable SessionCacheRefresher reads,
			boolean severalManagers, Supplier<LeaseWatcher.Settings> settings) {
		this.leases = new LeaseTransactionListener(fence);
		this.reads = reads;
		this.open = new OpenTransactions(severalManagers);
		this.watcher = new LeaseWatcher(reads, settings);
		this.unbound = around(List.of(), null);
	}

	public MissingFenceWarning missingFence() {
		return this.missingFence;
	}

	public @Nullable SessionCacheRefresher reads() {
		return this.reads;
	}

	LeaseWatcher watcher() {
		return this.watcher;
	}

	OpenTransactions open() {
		return this.open;
	}

	/**
	 * Returns the object that stands for a manager in {@link OpenTransactions}, or
	 * {@code null} if its transactions are not recorded.
	 */
	static OpenTransactions.@Nullable Tracker trackerOf(@Nullable TransactionManager manager) {
		if (!(manager instanceof ConfigurableTransactionManager configurable)) {
			return null;
		}
		return configurable.getTransactionExecutionListeners()
			.stream()
			.flatMap((each) -> (each instanceof TransactionListeners all) ? all.unbound.stream() : Stream.of(each))
			.filter(OpenTransactions.Tracker.class::isInstance)
			.map(OpenTransactions.Tracker.class::cast)
			.findFirst()
			.orElse(null);
	}

	/** Adds the listeners to a transaction manager, in place of any that it has got. */
	public void addTo(ConfigurableTransactionManager manager) {
		List<TransactionExecutionListener> others = new ArrayList<>(manager.getTransactionExecutionListeners());
		others.removeIf((each) -> each instanceof TransactionListeners || each instanceof LeaseTransactionListener
				|| each instanceof MissingFenceWarning || each instanceof RefreshListener
				|| each instanceof LeaseWatcher || each instanceof OpenTransactions.Tracker);
		manager.setTransactionExecutionListeners(
				around(others, (manager instanceof AbstractPlatformTransactionManager blocking) ? blocking : null));
	}

	/**
	 * Puts the library's listeners around those of the application. The
	 * {@link LeaseTransactionListener} is placed first, because it may commit before any
	 * other work in the transaction begins. The {@link RefreshListener} is placed last,
	 * because the application's own listeners may choose the tenant whose data it reads.
	 */
	private List<TransactionExecutionListener> around(List<TransactionExecutionListener> others,
			@Nullable AbstractPlatformTransactionManager owner) {
		List<TransactionExecutionListener> all = new ArrayList<>(others);
		all.add(0, (owner != null) ? this.leases.boundTo(owner) : this.leases);
		if (this.open.hasSeveralManagers()) {
			all.add(1, new OpenTransactions.Tracker(owner));
		}
		all.add(this.missingFence);
		all.add(this.watcher);
		if (this.reads != null) {
			all.add(new RefreshListener(this.reads, owner));
		}
		return all;
	}

	@Override
	public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
		for (TransactionExecutionListener listener : this.unbound) {
			listener.afterBegin(transaction, failure);
		}
	}

	@Override
	public void beforeCommit(TransactionExecution transaction) {
		for (TransactionExecutionListener listener : this.unbound) {
			listener.beforeCommit(transaction);
		}
	}

	@Override
	public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
		for (TransactionExecutionListener listener : this.unbound) {
			listener.afterCommit(transaction, failure);
		}
	}

	@Override
	public void beforeRollback(TransactionExecution transaction) {
		for (TransactionExecutionListener listener : this.unbound) {
			listener.beforeRollback(transaction);
		}
	}

	@Override
	public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
		for (TransactionExecutionListener listener : this.unbound) {
			listener.afterRollback(transaction, failure);
		}
	}

}
