package io.quorumlock.spring.method.call;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.internal.EngineLease;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.internal.SharedLease;
import io.quorumlock.spring.observation.call.CallObservation;
import org.jspecify.annotations.Nullable;

/**
 * One call's use of a lease that nested calls may share. The call must end its use
 * exactly once. The lease is released when its last use ends. A transaction that keeps
 * the lease has a use of its own.
 */
record LeaseUse(SharedLease shared, CallObservation observation) {

	/**
	 * Returns the use of a call that has just joined a lease, or leaves it after an
	 * error.
	 */
	static LeaseUse ofJoined(SharedLease shared) {
		try {
			return new LeaseUse(shared, CallObservation.NONE);
		}
		catch (Error ex) {
			shared.leave();
			throw ex;
		}
	}

	/**
	 * Ends a call that has failed between the grant of its lease and the start of its
	 * use.
	 * @param shared what the call has to leave, or {@code null} if it has only the lease
	 */
	static void abort(Lease lease, @Nullable SharedLease shared, CallObservation observation, Throwable failure) {
		tell(lease, failure);
		try {
			observation.failed(failure);
		}
		finally {
			try {
				if (shared != null) {
					CompletionStage<Void> unused = shared.leave();
				}
				else {
					EngineLease.discard(lease);
				}
			}
			catch (RuntimeException ex) {
				failure.addSuppressed(ex);
			}
			finally {
				observation.stop();
			}
		}
	}

	/**
	 * Returns a use of the placeholder lease, for a call that runs although its lease was
	 * refused.
	 */
	static LeaseUse withoutLease() {
		Lease unlocked = LeaseScope.unlocked();
		return new LeaseUse(new SharedLease(unlocked, unlocked), CallObservation.NONE);
	}

	Lease lease() {
		return this.shared.lease();
	}

	/**
	 * Ends the use. This blocks only if the call has to wait for the release, as with
	 * {@code lock.confirm-release} or after a scheduled run.
	 */
	void end() {
		EngineLease.awaitRelease(lease(), endAsync());
	}

	/**
	 * Tells the observation and the lease that the call has failed. Call this before the
	 * use ends.
	 */
	void failed(Throwable failure) {
		tell(lease(), failure);
		this.observation.failed(failure);
	}

	/**
	 * Tells the lease that the call was cancelled before its work had ended. Call this
	 * before the use ends.
	 */
	void cancelled() {
		tell(lease(), new CancellationException());
	}

	private static void tell(Lease lease, Throwable failure) {
		if (lease instanceof ForwardingLease forwarding) {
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
	 * Ends the use without blocking.
	 * @return a stage that completes when the call may return to its caller
	 */
	CompletionStage<Void> endAsync() {

		if (this.observation == CallObservation.NONE) {
			return this.shared.leave();
		}
		try {
			return this.shared.leave().whenComplete((done, failure) -> this.observation.stop());
		}
		catch (RuntimeException | Error ex) {
			this.observation.stop();
			throw ex;
		}
	}

}
