package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.spring.schedule.timing.JobLock;

/** A job that runs on whichever instance gets its lock. */
final class LockedJob extends SingleRunJob {

	/** How long the watch waits for a lock that is taken before it looks again. */
	private static final Duration LOCK_WAIT = Duration.ofSeconds(2);

	private final JobHost host;

	private final boolean hasKeyExpression;

	LockedJob(JobLock.Plain declared, JobHost host) {
		super(declared);
		this.host = host;
		this.hasKeyExpression = declared.hasKeyExpression();
	}

	@Override
	public boolean isLockWorthSparing() {
		return !this.hasKeyExpression && this.host.store().canBeQueried();
	}

	@Override
	CompletableFuture<Optional<Lease>> tryAcquire(LockName known) {
		return this.host.store().tryLock(known, Duration.ZERO);
	}

	/**
	 * Completes with whether the job's lock is free. If the lock is taken, this method
	 * queues for it and releases it at once. A query alone would never find a lock free
	 * that is in constant use, or that an instance retains.
	 */
	@Override
	public CompletableFuture<Boolean> awaitLock(JobStateReader stateReader,
			Supplier<CompletableFuture<?>> afterWaiting) {
		if (stateReader.isLockFree()) {
			return CompletableFuture.completedFuture(true);
		}
		return this.host.store()
			.tryLock(Objects.requireNonNull(lock()), LOCK_WAIT)
			.thenCompose((found) -> found
				.map((lease) -> lease.release().thenCompose((done) -> afterWaiting.get()).thenApply((done) -> true))
				.orElseGet(() -> CompletableFuture.completedFuture(false)));
	}

}
