package io.quorumlock.quorum;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockedAction;
import io.quorumlock.internal.EngineLease;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.ReentrantJoin;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.internal.StackSpaceCheck;
import io.quorumlock.quorum.acquire.AcquisitionStrategy;
import io.quorumlock.quorum.engine.ActionContext;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@link QuorumLockManager#execute}. It joins the leases that the caller
 * holds, acquires the missing keys, and runs the action.
 */
final class LockedExecution {

	private final QuorumLockManager locks;

	private final ActionContext context;

	private boolean acquired;

	LockedExecution(QuorumLockManager locks, ActionContext context) {
		this.locks = locks;
		this.context = context;
	}

	<T extends @Nullable Object, E extends Exception> T run(LeaseRequest request, LockedAction<T, E> action)
			throws E, InterruptedException {
		Consumer<@Nullable Throwable> ended = this.context.beforeCall();
		Throwable failure = null;
		try {
			return runLocked(request, action);
		}
		catch (Throwable ex) {
			failure = ex;
			throw ex;
		}
		finally {
			if (ended != null) {
				ended.accept(failure);
			}
		}
	}

	private <T extends @Nullable Object, E extends Exception> T runLocked(LeaseRequest request,
			LockedAction<T, E> action) throws E, InterruptedException {
		SharedLease shared = joinOrAcquire(request);
		try {
			Lease lease = shared.lease();
			lease.ensureHeld();
			T result = shared.run(() -> runInContext(action, lease));
			lease.ensureHeld();
			return result;
		}
		finally {
			EngineLease.awaitRelease(shared.lease(), shared.leave());
		}
	}

	private SharedLease joinOrAcquire(LeaseRequest request) throws InterruptedException {
		List<SharedLease> kept = this.context.kept();
		if (LeaseScope.depth() == 0 && kept.isEmpty()) {
			return acquire(request);
		}
		StackSpaceCheck.toJoin();
		SharedLease outer = LeaseScope.find(this.locks, request.lock());
		// In a coroutine, the outer invocation may end on another thread at any time
		if (outer != null && outer.allows(request.access()) && outer.join()) {
			return outer;
		}
		List<SharedLease> held = new ArrayList<>(kept);
		held.addAll(LeaseScope.shared(true));
		ReentrantJoin reentry = ReentrantJoin.ofKeys(held, this.locks, request, List.of());
		if (reentry.isComplete()) {
			return reentry.lease();
		}
		try {
			return reentry.withOrLeave(acquire(reentry.remainder(request)));
		}
		finally {
			reentry.abandon();
		}
	}

	private SharedLease acquire(LeaseRequest request) throws InterruptedException {
		this.acquired = true;
		return this.locks.share(this.locks.acquireUnwatched(request, AcquisitionStrategy.EXACT));
	}

	private <T extends @Nullable Object, E extends Exception> T runInContext(LockedAction<T, E> action, Lease lease)
			throws E {
		Runnable after = this.context.beforeAction(this.acquired);
		try {
			return action.run(lease);
		}
		finally {
			if (after != null) {
				after.run();
			}
		}
	}

}
