package io.quorumlock.internal;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Binds a lease to the calling thread while a locked invocation runs, so that
 * {@link Lease#current()} finds the lease. This class is meant for infrastructure that
 * takes locks around invocations, not for applications.
 * <p>
 * The scopes of a thread form a stack. Close them in reverse order, each on the thread
 * that opened it.
 */
public final class LeaseScope implements AutoCloseable {

	private static final Logger logger = Loggers.get(LeaseScope.class);

	private static final ThreadLocal<@Nullable LeaseScope> CURRENT = new ThreadLocal<>();

	private static final Set<String> OWN_CLASSES = Set.of(LeaseScope.class.getName(), Lease.class.getName());

	/** Warns once for each call site. */
	private static final WarnOnce WARN_ONCE = new WarnOnce(logger);

	/**
	 * Whether this process has ever opened a scope. A plain unit test has not, so it gets
	 * no warning about a missing lock.
	 */
	private static volatile boolean locksAreTaken;

	private final SharedLease shared;

	private final @Nullable LeaseScope outer;

	private final int depth;

	/** Whether the lease belongs to a coroutine that is running on this thread. */
	private final boolean carried;

	private LeaseScope(SharedLease shared, @Nullable LeaseScope outer, boolean carried) {
		this.carried = carried;
		this.shared = shared;
		this.outer = outer;
		this.depth = (outer != null) ? outer.depth + 1 : 1;
	}

	/** Returns how many scopes are open on this thread. */
	public static int depth() {
		LeaseScope scope = CURRENT.get();
		return (scope != null) ? scope.depth : 0;
	}

	/** Binds a lease to this thread until the scope is closed. */
	public static LeaseScope open(SharedLease shared) {
		if (!locksAreTaken) {
			locksAreTaken = true;
		}
		LeaseScope scope = new LeaseScope(shared, CURRENT.get(), false);
		CURRENT.set(scope);
		return scope;
	}

	/**
	 * Replaces all leases of this thread with those of a coroutine that is about to run
	 * on it.
	 * @param outermostFirst the leases of the coroutine
	 * @return restores the former leases; must run on this thread
	 */
	public static Runnable carry(List<SharedLease> outermostFirst) {
		if (!locksAreTaken) {
			locksAreTaken = true;
		}
		LeaseScope former = CURRENT.get();
		LeaseScope scope = null;
		for (SharedLease shared : outermostFirst) {
			scope = new LeaseScope(shared, scope, true);
		}
		CURRENT.set(scope);
		return () -> CURRENT.set(former);
	}

	/**
	 * Returns the leases of this thread, for work that continues on other threads.
	 * @param carried whether to include the leases of a coroutine (see {@link #carry})
	 * @return the leases, the outermost first
	 */
	public static List<SharedLease> shared(boolean carried) {
		LeaseScope innermost = CURRENT.get();
		if (innermost == null) {
			return List.of();
		}
		List<SharedLease> leases = new ArrayList<>(innermost.depth);
		for (LeaseScope scope = innermost; scope != null; scope = scope.outer) {
			if (carried || !scope.carried) {
				leases.add(scope.shared);
			}
		}
		Collections.reverse(leases);
		return leases;
	}

	/**
	 * Returns the lease with which this thread already holds a lock, or {@code null} if
	 * no single scope covers the lock. A nested invocation shares that lease instead of
	 * acquiring its own. This is a shortcut for the usual nested call, which needs no
	 * {@link ReentrantJoin}.
	 */
	public static @Nullable SharedLease find(Object source, LockName lock) {
		for (LeaseScope scope = CURRENT.get(); scope != null; scope = scope.outer) {
			SharedLease shared = scope.shared;
			if (shared.covers(source, lock)) {
				return shared;
			}
		}
		return null;
	}

	/**
	 * Checks that all leases of this thread are still held. Call this before the work of
	 * several nested invocations becomes final, as in a commit.
	 * @throws LeaseLostException if any of the leases is no longer held
	 */
	public static void ensureAllHeld() {
		for (LeaseScope scope = CURRENT.get(); scope != null; scope = scope.outer) {
			scope.shared.lease().ensureHeld();
		}
	}

	/**
	 * Returns the leases of all locked invocations that this thread is running. A
	 * {@link CombinedLease} appears as its parts, so that each key has its own token.
	 * @return the leases, the innermost first. Some of them may already be lost
	 */
	public static List<Lease> all() {
		LeaseScope scope = CURRENT.get();
		if (scope == null) {
			return List.of();
		}
		List<Lease> leases = new ArrayList<>();
		for (LeaseScope each = scope; each != null; each = each.outer) {
			Lease lease = each.shared.lease();
			if (lease instanceof CombinedLease) {
				leases.addAll(CombinedLease.partsOf(lease));
			}
			else {
				leases.add(lease);
			}
		}
		return leases;
	}

	/**
	 * Returns the placeholder lease for an invocation that runs without a lock. Binding
	 * the placeholder to the thread hides the lease of an outer invocation, whose token
	 * belongs to a different lock.
	 * @return a lease that is not held, never throws and has the lowest token
	 */
	public static Lease unlocked() {
		return UnlockedLease.INSTANCE;
	}

	/** Implements {@link Lease#current()}. */
	public static Lease current() {
		LeaseScope scope = CURRENT.get();
		if (scope == null && locksAreTaken) {
			warn();
		}
		return (scope != null) ? scope.shared.lease() : unlocked();
	}

	/**
	 * Warns that code has called {@link Lease#current()} without holding a lock. Each
	 * call site is logged only once.
	 */
	private static void warn() {
		String place = StackWalker.getInstance()
			.walk((frames) -> frames.map(StackWalker.StackFrame::toStackTraceElement)
				.filter((frame) -> !OWN_CLASSES.contains(frame.getClassName()))
				.findFirst()
				.map(StackTraceElement::toString)
				.orElse("?"));
		WARN_ONCE.about(place)
			.log("{} calls Lease.current(), but runs without a lock on thread '{}'. Call the annotated method "
					+ "through its bean, and Lease.current() on the thread or in the coroutine of that method", place,
					Thread.currentThread().getName());
	}

	@Override
	public void close() {
		// The thread-local entry is kept, or the thread's next call would have to
		// allocate it again
		CURRENT.set(this.outer);
	}

}
