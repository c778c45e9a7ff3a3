package io.quorumlock.spring.transaction;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.LibraryRequest;
import io.quorumlock.spring.reads.EarlierReads;
import io.quorumlock.spring.reads.SessionCacheRefresher;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.util.function.SingletonSupplier;

/**
 * Notices transactions that are at risk under a lease which the application releases
 * itself. It changes nothing about them: such a lease can be passed to another thread or
 * kept for days, so fencing its thread would roll back unrelated transactions.
 * <p>
 * Each lease becomes a {@link WatchedLease}, which learns of the commits of the acquiring
 * thread. A transaction without such a lease costs one read of a thread-local.
 * Thread-safe.
 */
public final class LeaseWatcher implements TransactionExecutionListener {

	/** A thread with more leases than this usually takes them in a loop, at one place. */
	private static final int MAX_PER_THREAD = 16;

	/**
	 * The latest leases of each thread. A pooled thread may outlive the application, so
	 * the value consists only of classes of the JDK, and refers to the leases weakly.
	 */
	@SuppressWarnings("ThreadLocalUsage") // Each application has its own leases
	private final ThreadLocal<@Nullable List<WeakReference<WatchedLease>>> ofThread = new ThreadLocal<>();

	private final @Nullable SessionCacheRefresher reads;

	private final Supplier<Settings> settings;

	private final UnprotectedLeaseWarnings warnings;

	LeaseWatcher(@Nullable SessionCacheRefresher reads, Supplier<Settings> settings) {
		this.reads = reads;
		this.settings = SingletonSupplier.of(settings);
		this.warnings = new UnprotectedLeaseWarnings((lock) -> this.settings.get().policy().apply(lock));
	}

	/** Begins to watch a lease that this thread has just acquired. */
	Lease watch(Lease lease) {
		if (LibraryRequest.isRunning()) {
			return lease;
		}
		if (lease.permits() > 1 || isProtected(lease.lock())) {
			// Such a lease gets no warning, but a transaction may still have to keep it
			WatchedLease harmless = new WatchedLease(lease, List.of(), EarlierReads.NONE, this.warnings);
			harmless.settle();
			return harmless;
		}
		WatchedLease watched = new WatchedLease(lease, OpenTransactions.writing(),
				(this.reads != null) ? this.reads.earlierReads(lease) : EarlierReads.NONE, this.warnings);
		List<WeakReference<WatchedLease>> own = this.ofThread.get();
		if (own == null) {
			own = new ArrayList<>(2);
			this.ofThread.set(own);
		}
		own.removeIf(LeaseWatcher::isSettled);
		if (own.size() == MAX_PER_THREAD) {
			own.remove(0);
		}
		own.add(new WeakReference<>(watched));
		return watched;
	}

	/** Returns whether a locked call of this thread has the same lock or role. */
	private static boolean isProtected(LockName lock) {
		return LeaseScope.depth() > 0 && LeaseScope.all().stream().anyMatch((each) -> each.lock().equals(lock));
	}

	private static boolean isSettled(WeakReference<WatchedLease> reference) {
		WatchedLease lease = reference.get();
		return lease == null || lease.isSettled();
	}

	/** Counts the token of a lock as read from each lease of this thread on that lock. */
	void tokenRead(LockName lock) {
		watched().stream().filter((lease) -> lease.target().lock().equals(lock)).forEach(Lease::fencingToken);
	}

	@Override
	public void beforeCommit(TransactionExecution transaction) {
		if (transaction.isReadOnly() || !TransactionPhases.isWhole(transaction)) {
			return;
		}
		for (WatchedLease lease : watched()) {
			if (lease.target().isHeld() && !isProtected(lease.target().lock())) {
				Settings known = this.settings.get();
				lease.committing(wouldEnter(lease, known.policy().apply(lease.target().lock()))
						&& known.isFenced().test(transaction), known.ticker());
			}
		}
	}

	/** Follows the rules of {@link TransactionFence} for a running transaction. */
	private static boolean wouldEnter(WatchedLease lease, WithinTransaction policy) {
		return !lease.wasAcquiredInCurrentTransaction() || (policy != WithinTransaction.IMMEDIATE
				&& !lease.target().lock().isRole() && !FenceTokenSelector.isReader(lease.target()));
	}

	private List<WatchedLease> watched() {
		List<WeakReference<WatchedLease>> own = this.ofThread.get();
		if (own == null || own.isEmpty()) {
			return List.of();
		}
		own.removeIf(LeaseWatcher::isSettled);
		return own.stream().map(WeakReference::get).filter(Objects::nonNull).toList();
	}

	/**
	 * What the watcher needs from beans that do not exist yet when it is created.
	 *
	 * @param isFenced tells whether a transaction would be fenced under the annotation
	 */
	public record Settings(Function<LockName, WithinTransaction> policy, Predicate<TransactionExecution> isFenced,
			Ticker ticker) {

		/** Creates the settings for the fences that the application has. */
		public Settings(Function<LockName, WithinTransaction> policy, @Nullable TransactionFence fence,
				@Nullable NonJdbcFence further, Ticker ticker) {
			this(policy, (transaction) -> (fence != null && fence.covers(transaction))
					|| (further != null && further.covers(transaction)), ticker);
		}

	}

}
