package io.quorumlock.spring.method.call;

import java.util.List;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.internal.ReentrantJoin;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.spring.observation.LockObservationContext;
import org.jspecify.annotations.Nullable;

/**
 * Provides the lease for one call, and decides how the call ends if it gets none. This
 * interface hides from {@link BlockingCall} and {@link PublisherCall} whether the lease
 * is a lock, a leader's work lease or the lease of a scheduled run.
 */
public interface CallLeaseSource {

	/**
	 * Returns the object that grants the lease, such as the lock manager. Nested calls
	 * share a lease if they ask the same object for the same lock.
	 */
	Object origin();

	LockName lock();

	/** Returns the access that the call needs. */
	default LockAccess access() {
		return LockAccess.PLAIN;
	}

	/**
	 * Joins the leases that the call can share with its caller. By default, only a lease
	 * for the whole lock counts.
	 * @param held the leases of the caller, the outermost first
	 */
	default ReentrantJoin reenter(List<SharedLease> held) {
		return ReentrantJoin.ofWhole(held, origin(), lock());
	}

	/** Returns the source for the keys that {@link #reenter} has not found. */
	default CallLeaseSource remainder(ReentrantJoin reentry) {
		return this;
	}

	/** Returns whether the call is observed, which it is unless it acquires nothing. */
	default boolean isObserved() {
		return true;
	}

	/** Creates the context for the Micrometer observation of the call. */
	LockObservationContext observation();

	/**
	 * Acquires the lease, and blocks while it waits.
	 * @return the lease, which the caller must release, or {@code null} to skip the call
	 * @throws RuntimeException of the {@link #refusalType()} if the lease is refused
	 */
	@Nullable Lease acquire();

	CallStyle style();

	/**
	 * Returns whether {@link #acquire()} checks the lease's deadline as its last step, on
	 * the calling thread. If so, the lease needs no second check before the method runs.
	 */
	boolean isCheckedOnAcquire();

	/**
	 * Acquires the lease without blocking.
	 * @return a stage that completes with what {@link #acquire()} would return, or fails
	 * with what it would throw
	 */
	CompletionStage<? extends @Nullable Lease> acquireAsync();

	/** Wraps a lease from this source, so that nested calls can share it. */
	default SharedLease share(Lease lease) {
		return new SharedLease(origin(), lease);
	}

	/**
	 * Returns the type of exception that means that the lease was refused. Only such an
	 * exception leads to {@link #withoutLease}. Any other exception goes straight to the
	 * caller.
	 */
	Class<? extends RuntimeException> refusalType();

	/**
	 * Returns whether the method runs although its lease was refused, as it does in
	 * observe mode. This method is called once for each refused call.
	 */
	default boolean runsWithoutLease(RuntimeException refusal) {
		return false;
	}

	/**
	 * Returns the result of a refused call: an empty result, or the result of a fallback.
	 * @throws Throwable the refusal, or the exception of a fallback
	 */
	@Nullable Object withoutLease(LockedWork work, RuntimeException refusal) throws Throwable;

}
