package io.quorumlock.spring.lock.advice;

import java.util.List;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockException;
import io.quorumlock.LockManager;
import io.quorumlock.LockName;
import io.quorumlock.annotation.LockInterruptedException;
import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.LibraryRequest;
import io.quorumlock.internal.ReentrantJoin;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.quorum.QuorumLockManager;
import io.quorumlock.quorum.engine.LockManagerInternals;
import io.quorumlock.spring.method.call.CallLeaseSource;
import io.quorumlock.spring.method.call.CallStyle;
import io.quorumlock.spring.method.call.LockedWork;
import io.quorumlock.spring.method.call.ReturnStyle;
import io.quorumlock.spring.observation.LockObservationContext;
import org.jspecify.annotations.Nullable;

/**
 * The {@link CallLeaseSource} for one call of a {@code @DistributedLock} method. It asks
 * the {@link LockManager} for the lock, and decides what the call returns if it is
 * refused.
 *
 * @param legacyKeys for an array key, the keys that versions up to 0.3 lock. The lease
 * must include one of them to exclude those versions. The list is usually empty.
 * @param observed in observe mode, receives the calls that would have been blocked;
 * otherwise {@code null}
 */
record LockLeaseSource(LockManager locks, LeaseRequest request, List<String> legacyKeys, LockDefinition definition,
		@Nullable WouldHaveBlockedReporter observed) implements CallLeaseSource {

	@Override
	public Object origin() {
		return this.locks;
	}

	@Override
	public LockName lock() {
		return this.request.lock();
	}

	@Override
	public LockAccess access() {
		return this.request.access();
	}

	@Override
	public ReentrantJoin reenter(List<SharedLease> held) {
		return ReentrantJoin.ofKeys(held, this.locks, this.request, this.legacyKeys);
	}

	@Override
	public CallLeaseSource remainder(ReentrantJoin reentry) {
		// An array is a single key. If that is missing, the joined key is a legacy key
		return (reentry == ReentrantJoin.NONE) ? this : new LockLeaseSource(this.locks, reentry.remainder(this.request),
				List.of(), this.definition, this.observed);
	}

	@Override
	public LockObservationContext observation() {
		return new LockObservationContext(lock());
	}

	@Override
	public Lease acquire() {
		LockManagerInternals internals = internals();
		try {
			Lease lease = LibraryRequest.run(this.definition.style().method(),
					() -> internals.acquire(this.request, this.legacyKeys));
			if (lease == null && MockitoMocks.isMock(this.locks)) {
				return LeaseScope.unlocked();
			}
			if (this.definition.style().returnStyle() != ReturnStyle.DIRECT) {
				// The thread that completes the future releases the lease, so the calling
				// thread may end first without a warning
				internals.detach(lease);
			}
			return lease;
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new LockInterruptedException(lock(), ex);
		}
	}

	@Override
	public CallStyle style() {
		CallStyle style = this.definition.style();
		return (this.observed != null)
				? new CallStyle(style.returnStyle(), style.returnType(), OnLeaseLost.CONTINUE, null) : style;
	}

	/**
	 * Returns {@code false}, because a waiting thread may wake up long after the lease
	 * was granted.
	 */
	@Override
	public boolean isCheckedOnAcquire() {
		return false;
	}

	@Override
	public CompletionStage<Lease> acquireAsync() {
		CompletionStage<Lease> lease = LibraryRequest.run(this.definition.style().method(),
				() -> internals().acquireAsync(this.request, this.legacyKeys));
		return MockitoMocks.isMock(this.locks) ? MockitoMocks.orUnlocked(lease) : lease;
	}

	@Override
	public SharedLease share(Lease lease) {
		Lease shared = (this.observed != null) ? ObservedLease.of(lease, this.observed) : lease;
		return internals().share(shared);
	}

	private LockManagerInternals internals() {
		return QuorumLockManager.internalsOf(this.locks);
	}

	@Override
	public Class<? extends RuntimeException> refusalType() {
		return (this.observed != null) ? RuntimeException.class : LockException.class;
	}

	/**
	 * Returns {@code true} in observe mode, and reports the refusal. An interruption is
	 * not reported, because it says nothing about the lock.
	 */
	@Override
	public boolean runsWithoutLease(RuntimeException refusal) {
		if (this.observed != null && !(refusal instanceof LockInterruptedException)) {
			this.observed.refused(lock(), refusal);
		}
		return this.observed != null;
	}

	@Override
	public @Nullable Object withoutLease(LockedWork work, RuntimeException refusal) throws Throwable {
		return this.definition.skips(refusal) ? this.definition.style().skipped()
				: this.definition.style().refused(work, refusal);
	}

}
