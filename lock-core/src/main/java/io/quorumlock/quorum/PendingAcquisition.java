package io.quorumlock.quorum;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.AcquisitionStrategy;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.time.EngineThread;
import org.jspecify.annotations.Nullable;

/**
 * An acquisition that is under way. It sees to it that a lease is released if its caller
 * has left, whether the lease arrives before or after that.
 * <p>
 * Its future completes on the engine thread or on the thread of the previous holder.
 * Application code must not run there, so only waiting threads and the callback executor
 * may depend on the future.
 */
final class PendingAcquisition {

	final LeaseRequest request;

	final Duration wait;

	/** The locks that the caller held when it made the request. */
	final List<LockName> held;

	/** When the caller made the request, on the monotonic clock. */
	final long since;

	private final CompletableFuture<AcquireResult> result = new CompletableFuture<>();

	private final LockEngine engine;

	private final AcquisitionStrategy strategy;

	private volatile @Nullable Runnable cancellation;

	private volatile @Nullable CallerLease granted;

	private volatile boolean abandoned;

	PendingAcquisition(LockEngine engine, LeaseRequest request, AcquisitionStrategy strategy, Duration wait,
			List<LockName> held) {
		this.engine = engine;
		this.request = request;
		this.strategy = strategy;
		this.wait = wait;
		this.held = held;
		this.since = engine.ticker().nanos();
	}

	CompletableFuture<AcquireResult> start() {
		this.cancellation = this.engine.acquire(this.request, this.strategy, this.wait, this::complete);
		return this.result;
	}

	private void complete(AcquireResult outcome) {
		if (outcome instanceof AcquireResult.Acquired acquired) {
			this.granted = acquired.lease();
			if (this.abandoned) {
				acquired.lease().discard();
			}
		}
		this.result.complete(outcome);
	}

	/**
	 * Ends the wait of a caller that will not take the lease. The lease is released even
	 * if the heap is full, because that takes only the two fields.
	 */
	void abandon() {
		this.abandoned = true;
		CallerLease lease = this.granted;
		Runnable cancel = this.cancellation;
		if (lease != null) {
			lease.discard();
		}
		else if (cancel != null) {
			cancel.run();
		}
	}

	/** Starts the acquisition, and returns a future for the application. */
	@SuppressWarnings("FutureReturnValueIgnored")
	<T> CompletableFuture<T> startAndMap(EngineThread thread,
			BiFunction<PendingAcquisition, AcquireResult, T> mapping) {
		AtomicReference<@Nullable T> outcome = new AtomicReference<>();
		try {
			CompletableFuture<T> mapped = thread.deliver(start(), (result) -> {
				outcome.set(mapping.apply(this, result));
				return outcome.get();
			}, () -> mapping.apply(this, new AcquireResult.Closed()));
			mapped.whenComplete((value, failure) -> {
				// The caller has cancelled or completed the future, so nobody else would
				// release the lease
				if (failure != null || value != outcome.get()) {
					abandon();
				}
			});
			return mapped;
		}
		catch (Error ex) {
			abandon();
			throw ex;
		}
	}

}
