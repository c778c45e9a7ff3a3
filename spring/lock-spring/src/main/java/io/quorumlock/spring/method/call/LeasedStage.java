package io.quorumlock.spring.method.call;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.Lease;
import io.quorumlock.internal.SharedLease.LossSubscription;
import org.jspecify.annotations.Nullable;

/**
 * The future that the caller receives from an annotated method that returns a future. It
 * completes after the method's own future has completed and the call has ended its
 * {@link LeaseUse}. If the lease was lost by then, it fails instead of giving a result.
 * <p>
 * The lease is released by the thread that completes the method's future. Cancelling a
 * {@code LeasedStage} neither cancels that future nor releases the lease. Cancelling a
 * {@link CompletableFuture} does not stop the work behind it, so the work would go on
 * without its lock. Only {@code onLeaseLost = CANCEL} cancels the method's future, and by
 * then the lease is already lost.
 */
final class LeasedStage extends CompletableFuture<@Nullable Object> {

	private LeasedStage() {
	}

	/**
	 * Takes over a use, and ends it when the work completes.
	 * @param work the future that the method returned
	 * @param cancelIfLost whether to cancel that future if the lease is lost
	 */
	static LeasedStage of(LeaseUse use, CompletionStage<?> work, boolean cancelIfLost) {
		LeasedStage result = new LeasedStage();
		LossSubscription lossSubscription = cancelIfLost ? use.shared().onLost(() -> cancel(work)) : () -> true;
		work.whenComplete((value, failure) -> {
			lossSubscription.end();
			Throwable loss = loss(use.lease());
			boolean cancelledByLoss = cancelIfLost && loss != null && failure instanceof CancellationException;
			result.release(use, value, (failure == null || cancelledByLoss) ? loss : failure);
		});
		return result;
	}

	private static @Nullable Throwable loss(Lease lease) {
		try {
			lease.ensureHeld();
			return null;
		}
		catch (RuntimeException | Error ex) {
			return ex;
		}
	}

	private void release(LeaseUse use, @Nullable Object value, @Nullable Throwable failure) {
		try {
			CompletionStage<Void> ended;
			try {
				if (failure != null) {
					use.failed(failure);
				}
			}
			finally {
				ended = use.endAsync();
			}
			ended.whenComplete((done, problem) -> complete(value, failure, problem));
		}
		catch (RuntimeException | Error ex) {
			complete(value, failure, ex);
		}
	}

	private void complete(@Nullable Object value, @Nullable Throwable failure, @Nullable Throwable releaseFailure) {
		if (failure == null && releaseFailure == null) {
			complete(value);
		}
		else if (failure == null) {
			completeExceptionally(releaseFailure);
		}
		else {
			if (releaseFailure != null && releaseFailure != failure) {
				failure.addSuppressed(releaseFailure);
			}
			completeExceptionally(failure);
		}
	}

	private static void cancel(CompletionStage<?> work) {
		try {
			work.toCompletableFuture().cancel(true);
		}
		catch (UnsupportedOperationException ex) {
			// This kind of stage cannot be cancelled, so the work runs to its end
		}
	}

}
