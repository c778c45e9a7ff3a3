package io.quorumlock.quorum.order;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.quorum.lease.CallerLease;
import org.jspecify.annotations.Nullable;

/**
 * Knows which locks the calling thread holds: those in its {@link LeaseScope}, and the
 * last live leases for which it has waited. The second kind covers try-with-resources and
 * the locks that a transaction keeps until its commit. If a transaction keeps more locks
 * than that, one lock stands for each further name. This class is thread-safe.
 */
final class CallerLockTracker {

	static final int MAX_AWAITED = 16;

	/**
	 * The leases for which each thread has waited, the oldest first. A pooled thread may
	 * outlive the application, so the value consists only of classes of the JDK, and
	 * refers to the leases weakly. The engine keeps a live lease reachable.
	 */
	private final ThreadLocal<@Nullable List<WeakReference<CallerLease>>> awaited = new ThreadLocal<>();

	private final Supplier<List<SharedLease>> kept;

	/** Creates an object that asks {@code kept} for the leases of the transaction. */
	CallerLockTracker(Supplier<List<SharedLease>> kept) {
		this.kept = kept;
	}

	/** Notes a lease for which this thread has waited since it called {@link #held}. */
	void add(CallerLease lease) {
		List<WeakReference<CallerLease>> own = this.awaited.get();
		if (own == null) {
			own = new ArrayList<>(2);
			this.awaited.set(own);
		}
		else if (own.size() == MAX_AWAITED) {
			own.remove(0);
		}
		own.add(new WeakReference<>(lease));
	}

	/** Returns the locks that this thread holds, roughly the oldest first. */
	List<LockName> held() {
		List<WeakReference<CallerLease>> own = stillAwaited();
		List<Lease> scoped = LeaseScope.all();
		if (own.isEmpty() && scoped.isEmpty()) {
			return List.of();
		}
		Set<LockName> locks = new LinkedHashSet<>();
		for (int i = scoped.size() - 1; i >= 0; i--) {
			addIfHeld(scoped.get(i), locks);
		}
		List<SharedLease> ofTransaction = this.kept.get();
		// The thread's own list shrinks again when one of its last leases ends
		if (own.size() == MAX_AWAITED || ofTransaction.size() >= MAX_AWAITED) {
			addNamesOfKept(ofTransaction, locks);
		}
		for (WeakReference<CallerLease> lease : own) {
			addIfHeld(lease.get(), locks);
		}
		return List.copyOf(locks);
	}

	/**
	 * Adds only the first lock of each name, because a transaction may keep thousands.
	 */
	private static void addNamesOfKept(List<SharedLease> kept, Set<LockName> locks) {
		Set<String> names = new HashSet<>();
		for (SharedLease shared : kept) {
			if (names.add(shared.lease().lock().name())) {
				addIfHeld(shared.lease(), locks);
			}
		}
	}

	private List<WeakReference<CallerLease>> stillAwaited() {
		List<WeakReference<CallerLease>> own = this.awaited.get();
		if (own == null) {
			return List.of();
		}
		for (int i = own.size() - 1; i >= 0; i--) {
			CallerLease lease = own.get(i).get();
			if (lease == null || !lease.isLive() || !belongsToThread(lease)) {
				own.remove(i);
			}
		}
		return own;
	}

	/**
	 * Returns {@code false} for a lease that a future has taken over, unless the thread's
	 * transaction keeps that lease too.
	 */
	private boolean belongsToThread(CallerLease lease) {
		return lease.expectedFrom() != null
				|| this.kept.get().stream().anyMatch((shared) -> shared.lease().lock().equals(lease.lock()));
	}

	private static void addIfHeld(@Nullable Lease lease, Set<LockName> locks) {
		if (lease != null && lease.isHeld() && counts(lease.lock())) {
			locks.add(lease.lock());
		}
	}

	/** Returns whether a lock is one that the application's calls wait for. */
	static boolean counts(LockName lock) {
		return !lock.isRole() && !lock.isOfJob();
	}

}
