package io.quorumlock.spring.lock.advice;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.spring.method.call.ForwardingLease;
import org.jspecify.annotations.Nullable;

/**
 * The lease that a method sees in observe mode. It tells the truth about whether it is
 * held, but a loss is only reported and never makes the call fail.
 */
final class ObservedLease extends ForwardingLease {

	private ObservedLease(Lease lease) {
		super(lease);
	}

	static Lease of(Lease lease, WouldHaveBlockedReporter reports) {
		lease.onLost(() -> reports.lost(lease.lock(), loss(lease)));
		return new ObservedLease(lease);
	}

	private static @Nullable String loss(Lease lease) {
		try {
			lease.ensureHeld();
			return null;
		}
		catch (LeaseLostException ex) {
			return ex.getMessage();
		}
	}

	/** Never throws, so that the method can write, return and commit after a loss. */
	@Override
	public void ensureHeld() {
	}

	/**
	 * Starts the release without waiting for the store, because a lock must not slow the
	 * method down in observe mode.
	 */
	@Override
	public CompletionStage<Void> release() {
		close();
		return CompletableFuture.completedFuture(null);
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored")
	public void close() {
		super.release();
	}

}
