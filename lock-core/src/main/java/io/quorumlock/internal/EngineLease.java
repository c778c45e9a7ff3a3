package io.quorumlock.internal;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.time.Waits;

/**
 * What the library needs of its own leases so that neither a lease nor a thread is left
 * behind after an error. The static methods accept any lease. This interface is internal.
 */
public interface EngineLease {

	/**
	 * Gives up a lease that nobody will release otherwise. If the release fails now, as
	 * on a full heap, it is repeated at the next renewal. This method never throws.
	 */
	void discard();

	/**
	 * Waits for a stage that depends on the release of this lease, but only for as long
	 * as the engine may take to release a lease.
	 */
	void awaitRelease(CompletableFuture<?> release);

	/** Calls {@link #discard()}, or tries once to release any other lease. */
	static void discard(Lease lease) {
		if (lease instanceof EngineLease own) {
			own.discard();
			return;
		}
		try {
			CompletionStage<Void> unused = lease.release();
		}
		catch (RuntimeException | Error ex) {
			// The caller throws the failure that has made it give up the lease
		}
	}

	/**
	 * Calls {@link #awaitRelease(CompletableFuture)}, or waits without a limit for any
	 * other lease. If the stage has failed, this method throws a
	 * {@link CompletionException}.
	 */
	static void awaitRelease(Lease lease, CompletionStage<?> release) {
		CompletableFuture<?> future = release.toCompletableFuture();
		if (!future.isDone() && lease instanceof EngineLease own) {
			own.awaitRelease(future);
			if (!future.isDone()) {
				return;
			}
		}
		Waits.join(future);
	}

}
