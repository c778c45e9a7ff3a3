package io.quorumlock.spring.method.call;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.ReentrantJoin;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.internal.StackSpaceCheck;
import io.quorumlock.spring.observation.call.CallObservation;
import io.quorumlock.spring.observation.call.CallObservations;
import org.jspecify.annotations.Nullable;

/**
 * One call whose caller waits for the lease on its own thread. It handles annotated
 * methods with a plain result, annotated methods that return a future, and the blocks of
 * the template, to which everything applies that is said here about methods.
 * <p>
 * A call takes these steps:
 * <ol>
 * <li>The call joins the leases with which the thread or its transaction already holds
 * any of its keys. This {@link ReentrantJoin} makes locks reentrant.
 * <li>If keys are missing, the call blocks in {@link CallLeaseSource#acquire()}, and
 * offers the new lease to the caller's transaction. If the lease is refused, the source
 * decides whether the call is skipped, uses a fallback or fails.
 * <li>The call binds the lease to the thread, so that {@link Lease#current()} finds it,
 * and runs the method.
 * <li>The call checks that the lease is still held, and ends its {@link LeaseUse}. If the
 * method returned a future, {@link LeasedStage} does both when the future completes.
 * </ol>
 * <p>
 * Two invariants hold. Every {@link LeaseUse} ends exactly once, whatever the method
 * throws. And the caller never receives a result if the lease was lost before the method
 * ended, because another holder may have changed the same data. An exception from the
 * method takes precedence over the loss.
 * <p>
 * An object serves one call and is used only by the caller's thread. For how the store
 * grants a lease, see {@code Attempt} in the core module.
 */
public final class BlockingCall {

	private final AmbientTransaction transaction;

	private final CallObservations observations;

	private final CallLeaseSource source;

	private final CallStyle style;

	private final LockedWork work;

	/** Whether this call has acquired a lease, instead of only joining one. */
	private boolean acquired;

	private BlockingCall(AmbientTransaction transaction, CallObservations observations, CallLeaseSource source,
			LockedWork work) {
		this.transaction = transaction;
		this.observations = observations;
		this.source = source;
		this.style = source.style();
		this.work = work;
	}

	/** Makes one call, and returns its result. */
	public static @Nullable Object run(AmbientTransaction transaction, CallObservations observations,
			CallLeaseSource source, LockedWork work) throws Throwable {
		BlockingCall call = new BlockingCall(transaction, observations, source, work);
		return call.style.isStage() ? call.joinOrAcquire() : transaction.watch(work, call::joinOrAcquire);
	}

	private @Nullable Object joinOrAcquire() throws Throwable {
		// A call that joins nothing needs this check too. The quorum's lock manager makes
		// its own check only after the transaction and the observation were involved, and
		// a leader's work or another lock manager gets no other check.
		StackSpaceCheck.toJoin();
		SharedLease outer = LeaseScope.find(this.source.origin(), this.source.lock());
		if (outer != null && outer.allows(this.source.access()) && outer.join()) {
			return runUnder(LeaseUse.ofJoined(outer), false);
		}
		ReentrantJoin reentry = reenter();
		if (reentry.isComplete()) {
			return runUnder(LeaseUse.ofJoined(reentry.lease()), false);
		}
		try {
			return acquireAndRun(reentry);
		}
		finally {
			reentry.abandon();
		}
	}

	/** Joins the leases that the thread or its transactions hold for any of the keys. */
	private ReentrantJoin reenter() {
		List<SharedLease> ofThread = LeaseScope.shared(true);
		List<SharedLease> kept = this.transaction.kept();
		if (kept.isEmpty()) {
			return this.source.reenter(ofThread);
		}
		List<SharedLease> held = new ArrayList<>(kept);
		held.addAll(ofThread);
		ReentrantJoin reentry = this.source.reenter(held);
		try {
			for (SharedLease joined : reentry.joined()) {
				if (!ofThread.contains(joined) && kept.contains(joined)) {
					this.transaction.enter(joined);
				}
			}
			return reentry;
		}
		catch (RuntimeException | Error ex) {
			reentry.abandon();
			throw ex;
		}
	}

	private @Nullable Object acquireAndRun(ReentrantJoin reentry) throws Throwable {
		CallObservation observation = CallObservation.NONE;
		Lease lease;
		try {
			this.transaction.check(this.source.lock());
			if (this.source.isObserved()) {
				observation = this.observations.start(this.source::observation, null);
			}
			lease = this.source.remainder(reentry).acquire();
		}
		catch (RuntimeException ex) {
			reentry.abandon();
			observation.refused(ex);
			if (!this.source.refusalType().isInstance(ex)) {
				throw ex;
			}
			return withoutLease(ex);
		}
		if (lease == null) {
			observation.refused(null);
			return this.style.skipped();
		}
		this.acquired = true;
		return runUnder(begin(lease, reentry, observation), this.source.isCheckedOnAcquire());
	}

	/**
	 * Offers a new lease to the caller's transaction, and releases it if any step fails.
	 */
	private LeaseUse begin(Lease lease, ReentrantJoin reentry, CallObservation observation) {
		SharedLease shared = null;
		try {
			observation.acquired(lease);
			shared = this.source.share(lease);
			CompletionStage<Void> completion = this.transaction.keep(shared);
			shared = reentry.with(shared);
			LeaseUse use = new LeaseUse(shared, observation);
			if (completion != null) {
				shared.keepUntil(completion);
			}
			return use;
		}
		catch (RuntimeException | Error ex) {
			LeaseUse.abort(lease, shared, observation, ex);
			throw ex;
		}
	}

	/**
	 * Runs the method under a lease, and ends the use or hands it to a
	 * {@link LeasedStage}.
	 * @param checked whether the lease needs no check before the method starts
	 */
	// The caller of the method gets the stage
	@SuppressWarnings("FutureReturnValueIgnored")
	private @Nullable Object runUnder(LeaseUse use, boolean checked) throws Throwable {
		Object result;
		try {
			if (!checked) {
				use.lease().ensureHeld();
			}
			// NullAway does not read the nullness of type arguments
			@SuppressWarnings("NullAway")
			SharedLease.Work<@Nullable Object, Throwable> method = () -> proceed(use);
			result = use.shared().run(method);
			if (this.style.isStage() && result instanceof CompletionStage<?> stage) {
				return LeasedStage.of(use, stage, this.style.onLeaseLost() == OnLeaseLost.CANCEL);
			}
			use.lease().ensureHeld();
		}
		catch (Throwable ex) {
			use.endAfter(ex);
			throw ex;
		}
		use.end();
		return result;
	}

	private @Nullable Object proceed(LeaseUse use) throws Throwable {
		CallObservation.Scope observed = use.observation().openScope();
		LossInterrupt interrupt = (this.style.onLeaseLost() == OnLeaseLost.INTERRUPT) ? new LossInterrupt(use.shared())
				: null;
		try (observed; interrupt) {
			AmbientTransaction.Scope reads = this.transaction.beforeWork(this.work, use.shared(), this.acquired);
			try (reads) {
				return this.work.proceed(use.lease());
			}
		}
	}

	/**
	 * Ends a call whose lease was refused. A method that returns a future reports the
	 * refusal through that future instead of throwing it.
	 */
	// The caller of the method gets the stage
	@SuppressWarnings("FutureReturnValueIgnored")
	private @Nullable Object withoutLease(RuntimeException refusal) throws Throwable {
		if (this.source.runsWithoutLease(refusal)) {
			return runUnder(LeaseUse.withoutLease(), true);
		}
		try {
			return this.source.withoutLease(this.work, refusal);
		}
		catch (RuntimeException ex) {
			if (ex == refusal && this.style.isStage()) {
				return CompletableFuture.failedFuture(ex);
			}
			throw ex;
		}
	}

}
