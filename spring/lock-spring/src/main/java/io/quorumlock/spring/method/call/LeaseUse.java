package io.quorumlock.spring.method.call;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.spring.observation.call.CallObservation;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

/**
 * One call's use of a lease that nested calls may share. The call must end its use
 * exactly once. The lease is released when its last use ends.
 *
 * @param transaction completes with the transaction that keeps the lease, or {@code null}
 * if no transaction keeps it
 */
record LeaseUse(SharedLease shared, @Nullable CompletionStage<Void> transaction, CallObservation observation) {

	/**
	 * Returns a use of the placeholder lease, for a call that runs although its lease was
	 * refused.
	 */
	static LeaseUse withoutLease() {
		Lease unlocked = LeaseScope.unlocked();
		return new LeaseUse(new SharedLease(unlocked, unlocked), null, CallObservation.NONE);
	}

	Lease lease() {
		return this.shared.lease();
	}

	/**
	 * Ends the use. This blocks only if the call has to wait for the release, as with
	 * {@code lock.confirm-release} or after a scheduled run.
	 */
	void end() {
		Waits.join(endAsync());
	}

	/**
	 * Tells the observation and the lease that the call has failed. Call this before the
	 * use ends.
	 */
	void failed(Throwable failure) {
		this.observation.failed(failure);
		tell(failure);
	}

	/**
	 * Tells the lease that the call was cancelled before its work had ended. Call this
	 * before the use ends.
	 */
	void cancelled() {
		tell(new CancellationException());
	}

	private void tell(Throwable failure) {
		if (lease() instanceof ForwardingLease forwarding) {
			forwarding.failed(failure);
		}
	}

	/**
	 * Ends the use of a call that has failed. If the release fails too, its exception is
	 * added to the failure as suppressed.
	 */
	void endAfter(Throwable failure) {
		try {
			failed(failure);
		}
		finally {
			try {
				end();
			}
			catch (RuntimeException ex) {
				failure.addSuppressed(ex);
			}
		}
	}

	/**
	 * Ends the use without blocking. If a transaction keeps the lease, the lease is left
	 * only when that transaction is complete.
	 * @return a stage that completes when the call may return to its caller
	 */
	CompletionStage<Void> endAsync() {
		if (this.transaction != null) {
			this.observation.stop();
			this.transaction.thenRun(this.shared::leave);
			return CompletableFuture.completedFuture(null);
		}
		if (this.observation == CallObservation.NONE) {
			return this.shared.leave();
		}
		try {
			return this.shared.leave().whenComplete((done, failure) -> this.observation.stop());
		}
		catch (RuntimeException ex) {
			this.observation.stop();
			throw ex;
		}
	}

}
