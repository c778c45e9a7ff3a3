package io.quorumlock.spring.lock;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;
import io.quorumlock.spring.method.call.ForwardingLease;
import org.jspecify.annotations.Nullable;

/** A lease in observe mode: it reports its state, but refuses nothing. */
final class ObservedLease extends ForwardingLease {

	private ObservedLease(Lease lease) {
		super(lease);
	}

	static Lease of(Lease lease, BlockReports reports) {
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

	/** Returns in any case, so that the method can write, return and commit. */
	@Override
	public void ensureHeld() {
	}

	/**
	 * Does not wait for the nodes: in observe mode a lock must not slow the method down.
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
