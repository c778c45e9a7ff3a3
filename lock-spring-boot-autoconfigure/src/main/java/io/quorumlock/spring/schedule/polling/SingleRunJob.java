package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.spring.schedule.timing.JobLock;
import io.quorumlock.spring.schedule.timing.RunKind;
import org.jspecify.annotations.Nullable;

/**
 * A job whose method runs on one instance under a lease, with which its runs are saved.
 */
abstract sealed class SingleRunJob implements JobType permits LockedJob, LeaderJob {

	private static final Duration HEAD_START = Duration.ofMillis(500);

	private volatile @Nullable LockName lock;

	SingleRunJob(JobLock declared) {
		this.lock = declared.lock();
	}

	/**
	 * Returns the lock, or {@code null} until the first call if it has a key from an
	 * expression.
	 */
	@Nullable LockName lock() {
		return this.lock;
	}

	/** Takes the lease under which the job runs, without waiting for it. */
	abstract CompletableFuture<Optional<Lease>> tryAcquire(LockName known);

	@Override
	public RunKind runKind() {
		return RunKind.SINGLE;
	}

	@Override
	public boolean isAnnotated() {
		return true;
	}

	@Override
	public void runsUnder(LockName name) {
		this.lock = name;
	}

	@Override
	public boolean isLockKnown() {
		return this.lock != null;
	}

	@Override
	public Duration idleInterval() {
		return PollSchedule.IDLE;
	}

	@Override
	public Duration headStart() {
		return HEAD_START;
	}

	@Override
	public CompletableFuture<?> observe(JobStateReader stateReader, long version) {
		LockName known = this.lock;
		return (known != null) ? stateReader.readRuns(known, version) : CompletableFuture.completedFuture(null);
	}

	@Override
	public CompletableFuture<Boolean> copyRuns(JobCopier copier) {
		LockName known = this.lock;
		return (known != null) ? copier.copyBetweenRuns(() -> tryAcquire(known))
				: CompletableFuture.completedFuture(false);
	}

}
