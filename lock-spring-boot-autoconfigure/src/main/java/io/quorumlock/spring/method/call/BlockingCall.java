package io.quorumlock.spring.method.call;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.LeaseScope;
import io.quorumlock.SharedLease;
import io.quorumlock.StackReserve;
import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.spring.observation.CallObservation;
import io.quorumlock.spring.observation.CallObservations;
import org.jspecify.annotations.Nullable;

/**
 * A locked call on the thread of its caller: acquire, run, release. A stage that the
 * method returns keeps the lease until it is complete. How the nodes grant a lease stands
 * in {@code Attempt}.
 */
final class BlockingCall {

	private final AmbientTransaction transaction;

	private final CallObservations observations;

	private final LeaseSource source;

	private final CallStyle style;

	private final MethodCall call;

	BlockingCall(AmbientTransaction transaction, CallObservations observations, LeaseSource source, MethodCall call) {
		this.transaction = transaction;
		this.observations = observations;
		this.source = source;
		this.style = source.style();
		this.call = call;
	}

	@Nullable Object run() throws Throwable {
		StackReserve.toJoin();
		SharedLease outer = LeaseScope.find(this.source.origin(), this.source.lock());
		if (outer == null) {
			outer = this.transaction.find(this.source.origin(), this.source.lock());
		}
		if (outer != null && outer.join()) {
			return runUnder(new LeaseUse(outer, null, CallObservation.NONE), false);
		}
		CallObservation observation = CallObservation.NONE;
		Lease lease;
		try {
			this.transaction.check(this.source.lock());
			observation = this.observations.start(this.source::observation, null);
			lease = this.source.acquire();
		}
		catch (RuntimeException ex) {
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
		observation.acquired(lease);
		SharedLease shared = this.source.share(lease);
		return runUnder(new LeaseUse(shared, keep(shared, observation), observation), this.source.isCheckedOnAcquire());
	}

	// The caller of the method gets the stage
	@SuppressWarnings("FutureReturnValueIgnored")
	private @Nullable Object runUnder(LeaseUse use, boolean checked) throws Throwable {
		Object result;
		try {
			if (!checked) {
				use.lease().ensureHeld();
			}
			// The check does not read the nullness of type arguments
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
			return this.call.invocation().proceed();
		}
	}

	// The caller of the method gets the stage
	@SuppressWarnings("FutureReturnValueIgnored")
	private @Nullable Object withoutLease(RuntimeException refusal) throws Throwable {
		if (this.source.runsWithoutLease(refusal)) {
			return runUnder(LeaseUse.withoutLease(), true);
		}
		try {
			return this.source.withoutLease(this.call, refusal);
		}
		catch (RuntimeException ex) {
			if (ex == refusal && this.style.isStage()) {
				return CompletableFuture.failedFuture(ex);
			}
			throw ex;
		}
	}

	private @Nullable CompletionStage<Void> keep(SharedLease shared, CallObservation observation) {
		try {
			return this.transaction.keep(shared);
		}
		catch (RuntimeException ex) {
			new LeaseUse(shared, null, observation).endAfter(ex);
			throw ex;
		}
	}

}
