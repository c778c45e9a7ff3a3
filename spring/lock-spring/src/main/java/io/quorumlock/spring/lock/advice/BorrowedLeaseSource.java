package io.quorumlock.spring.lock.advice;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.LockName;
import io.quorumlock.internal.ReentrantJoin;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.spring.method.call.CallLeaseSource;
import io.quorumlock.spring.method.call.CallStyle;
import io.quorumlock.spring.method.call.LockedWork;
import io.quorumlock.spring.observation.LockObservationContext;
import org.jspecify.annotations.Nullable;

/**
 * The {@link CallLeaseSource} for a block that runs under a lease of its caller. The call
 * treats the lease like one that it has acquired, but never releases it.
 *
 * @param manager the origin of the nested calls that may share the lease
 */
record BorrowedLeaseSource(Lease lease, Object manager, CallStyle style) implements CallLeaseSource {

	/** Returns no lock manager, because another lease for the same lock would not do. */
	@Override
	public Object origin() {
		return this;
	}

	@Override
	public LockName lock() {
		return this.lease.lock();
	}

	/** Joins a call of this thread that already runs under the very same lease. */
	@Override
	public ReentrantJoin reenter(List<SharedLease> held) {
		return ReentrantJoin.ofLease(held, this.lease);
	}

	@Override
	public boolean isObserved() {
		return false;
	}

	@Override
	public LockObservationContext observation() {
		return new LockObservationContext(lock());
	}

	@Override
	public Lease acquire() {
		// An ended lease must not reach the fence, or doom the caller's transaction
		this.lease.ensureHeld();
		return this.lease;
	}

	@Override
	public boolean isCheckedOnAcquire() {
		return false;
	}

	@Override
	public CompletionStage<Lease> acquireAsync() {
		return CompletableFuture.completedFuture(this.lease);
	}

	@Override
	public SharedLease share(Lease acquired) {
		return SharedLease.borrowed(this.manager, acquired);
	}

	@Override
	public Class<? extends RuntimeException> refusalType() {
		return LeaseLostException.class;
	}

	@Override
	public @Nullable Object withoutLease(LockedWork work, RuntimeException refusal) {
		throw refusal;
	}

}
