package io.quorumlock.spring.coroutine;

import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.internal.ReentrantJoin;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.quorum.QuorumLockManager;
import kotlin.ResultKt;
import kotlin.Unit;
import kotlin.coroutines.Continuation;
import kotlin.coroutines.CoroutineContext;
import kotlin.coroutines.intrinsics.IntrinsicsKt;
import kotlin.coroutines.jvm.internal.ContinuationImpl;
import kotlin.jvm.functions.Function3;
import kotlinx.coroutines.BuildersKt;
import kotlinx.coroutines.CoroutineScope;
import kotlinx.coroutines.Job;
import kotlinx.coroutines.JobKt;
import kotlinx.coroutines.future.FutureKt;
import org.jspecify.annotations.Nullable;

import org.springframework.util.ClassUtils;

/**
 * One call of {@code executeAndAwait}: acquire, run, release. This is the state machine
 * that the Kotlin compiler would generate for a suspending function.
 * <p>
 * Each step receives the outcome of the previous one, which is a value or a wrapped
 * exception. It names the next step, and then returns its own outcome or Kotlin's marker
 * for "suspended". After a suspension, Kotlin calls {@link #invokeSuspend} with the
 * outcome, on the dispatcher of the caller.
 */
public final class SuspendingExecution extends ContinuationImpl {

	private static final long serialVersionUID = 1L;

	private static final boolean REACTOR_PRESENT = ClassUtils.isPresent("kotlinx.coroutines.reactor.ReactorContext",
			SuspendingExecution.class.getClassLoader());

	private final LockManager locks;

	private final LeaseRequest request;

	private final Function3<CoroutineScope, Lease, Continuation<Object>, Object> action;

	private @Nullable Step next = (start) -> acquire();

	private volatile boolean cancelledByLoss;

	private SuspendingExecution(LockManager locks, LeaseRequest request,
			Function3<CoroutineScope, Lease, Continuation<Object>, Object> action, Continuation<Object> caller) {
		super(caller);
		this.locks = locks;
		this.request = request;
		this.action = action;
	}

	/** Returns the result of the action, or Kotlin's marker for "suspended". */
	@SuppressWarnings("unchecked")
	public static @Nullable Object start(LockManager locks, LeaseRequest request, Function3<?, ?, ?, ?> action,
			Continuation<?> caller) {
		return new SuspendingExecution(locks, request,
				(Function3<CoroutineScope, Lease, Continuation<Object>, Object>) action, (Continuation<Object>) caller)
			.invokeSuspend(Unit.INSTANCE);
	}

	@Override
	protected @Nullable Object invokeSuspend(@Nullable Object resumed) {
		Object outcome = resumed;
		// Once a step has suspended, another thread may already be using the fields
		while (outcome != IntrinsicsKt.getCOROUTINE_SUSPENDED()) {
			Step step = this.next;
			if (step == null) {
				ResultKt.throwOnFailure(outcome);
				break;
			}
			this.next = null;
			try {
				outcome = step.take(outcome);
			}
			catch (Throwable ex) {
				outcome = ResultKt.createFailure(ex);
			}
		}
		return outcome;
	}

	private @Nullable Object acquire() {
		JobKt.ensureActive(getContext());
		CarriedLeases own = LeaseElement.leasesOf(getContext());
		CarriedLeases outer = REACTOR_PRESENT ? ReactorLeases.read(own, getContext()) : own;
		ReentrantJoin reentry = ReentrantJoin.ofKeys(outer.outermostFirst(), this.locks, this.request, List.of());
		if (reentry.isComplete()) {
			return run(outer, reentry.lease());
		}
		CompletableFuture<Lease> acquired;
		try {
			acquired = this.locks.acquireAsync(reentry.remainder(this.request)).toCompletableFuture();
		}
		catch (RuntimeException | Error ex) {
			reentry.abandon();
			throw ex;
		}
		this.next = (outcome) -> afterWait(outer, reentry, acquired, outcome);
		return FutureKt.await(acquired, this);
	}

	@SuppressWarnings("FutureReturnValueIgnored")
	private @Nullable Object afterWait(CarriedLeases outer, ReentrantJoin reentry, CompletableFuture<Lease> acquired,
			@Nullable Object outcome) {
		if (outcome instanceof Lease lease) {
			return run(outer, reentry.withOrLeave(QuorumLockManager.internalsOf(this.locks).share(lease)));
		}
		reentry.abandon();
		// The caller may have been cancelled after the grant, but before it resumed
		acquired.thenAccept(Lease::release);
		return outcome;
	}

	private @Nullable Object run(CarriedLeases outer, SharedLease shared) {
		try {
			this.next = (outcome) -> release(shared, check(shared.lease(), outcome));
		}
		catch (Error ex) {
			shared.leave();
			throw ex;
		}
		shared.lease().ensureHeld();
		CarriedLeases leases = outer.with(shared);
		CoroutineContext added = new LeaseElement(leases, getContext());
		if (REACTOR_PRESENT) {
			added = added.plus(ReactorLeases.element(leases, getContext()));
		}
		return BuildersKt.<Object>withContext(added, (scope, continuation) -> {
			cancelOnLoss(shared, JobKt.getJob(scope.getCoroutineContext()));
			return this.action.invoke(scope, shared.lease(), continuation);
		}, this);
	}

	private void cancelOnLoss(SharedLease shared, Job job) {
		SharedLease.LossSubscription lossSubscription = shared.onLost(() -> {
			this.cancelledByLoss = true;
			job.cancel(new CancellationException("The lease on '" + this.request.lock() + "' was lost"));
		});
		job.invokeOnCompletion((failure) -> {
			lossSubscription.end();
			return Unit.INSTANCE;
		});
	}

	/**
	 * Returns the outcome of the action, or the exception for a lost lease. That
	 * exception replaces a normal result, and also a cancellation that the loss has
	 * caused.
	 */
	private @Nullable Object check(Lease lease, @Nullable Object outcome) {
		Throwable failure = failureOf(outcome);
		if (failure == null
				|| (failure instanceof CancellationException && this.cancelledByLoss && JobKt.isActive(getContext()))) {
			try {
				lease.ensureHeld();
			}
			catch (RuntimeException | Error ex) {
				return ResultKt.createFailure(ex);
			}
		}
		return outcome;
	}

	private @Nullable Object release(SharedLease shared, @Nullable Object outcome) {
		CompletionStage<Void> left = shared.leave();
		ThreadBinding.removeIfStale();
		this.next = (released) -> end(outcome, released);
		// A copy, so that cancelling the caller does not cancel the release
		return FutureKt.await(left.toCompletableFuture().copy(), this);
	}

	private static @Nullable Object end(@Nullable Object outcome, @Nullable Object released) {
		Throwable failure = failureOf(outcome);
		Throwable releaseFailure = failureOf(released);
		if (failure == null) {
			return (releaseFailure != null) ? released : outcome;
		}
		if (releaseFailure != null && releaseFailure != failure && !(releaseFailure instanceof CancellationException)) {
			failure.addSuppressed(releaseFailure);
		}
		return outcome;
	}

	private static @Nullable Throwable failureOf(@Nullable Object outcome) {
		try {
			ResultKt.throwOnFailure(outcome);
			return null;
		}
		catch (Throwable ex) {
			return ex;
		}
	}

	@FunctionalInterface
	private interface Step {

		@Nullable Object take(@Nullable Object outcome);

	}

}
