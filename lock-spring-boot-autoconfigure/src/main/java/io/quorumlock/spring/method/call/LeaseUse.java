package io.quorumlock.spring.method.call;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.LeaseScope;
import io.quorumlock.SharedLease;
import io.quorumlock.spring.observation.CallObservation;
import org.jspecify.annotations.Nullable;

/**
 * One call's use of a lease, which other calls may share. It ends once, and releases the
 * lease if no other call uses it.
 *
 * @param transaction the transaction that keeps the lease until it is complete,
 * {@code null} for none
 */
record LeaseUse(SharedLease shared, @Nullable CompletionStage<Void> transaction, CallObservation observation) {

	/** For a call that runs without the lease it asked for. */
	static LeaseUse withoutLease() {
		Lease unlocked = LeaseScope.unlocked();
		return new LeaseUse(new SharedLease(unlocked, unlocked), null, CallObservation.NONE);
	}

	Lease lease() {
		return this.shared.lease();
	}

	/** Ends the use. Blocks only if the release is to be confirmed. */
	void end() {
		endAsync().toCompletableFuture().join();
	}

	/** The call has failed, and is about to end the use. */
	void failed(Throwable failure) {
		this.observation.failed(failure);
		tell(failure);
	}

	/** The call was cancelled before its work had ended, and is about to end the use. */
	void cancelled() {
		tell(new CancellationException());
	}

	private void tell(Throwable failure) {
		if (lease() instanceof ForwardingLease forwarding) {
			forwarding.failed(failure);
		}
	}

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
