package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.election.Leadership;
import io.quorumlock.internal.LibraryRequest;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.repository.RunRepository;
import io.quorumlock.spring.schedule.timing.JobTiming;

/**
 * Copies the saved state of a job to the places that lack it, without waiting for the
 * job's next run, which may be a year away. There are two such cases:
 * <ul>
 * <li>A run that was saved under only one of the job's keys is copied to the other key,
 * so that the next deployment can rename the class or change the schedule.</li>
 * <li>In a quorum, a saved value may be missing on some nodes. Reading it as the lock's
 * holder copies it to those nodes, so that the servers can be replaced one by one.</li>
 * </ul>
 * <p>
 * The {@link JobPoller} calls this class at each poll. No method blocks.
 */
final class JobStateReplicator {

	/**
	 * No copy begins within this time before the next run, because Spring's call must not
	 * find the lock taken by a copy.
	 */
	private static final Duration DISTANCE = Duration.ofSeconds(3);

	private final JobState job;

	private final Supplier<JobStore> store;

	private final Function<String, Leadership> roles;

	/** Whether the values of the control locks have been copied to all nodes. */
	private volatile boolean spread;

	JobStateReplicator(JobState job, Supplier<JobStore> store, Function<String, Leadership> roles) {
		this.job = job;
		this.store = store;
		this.roles = roles;
	}

	/** Copies what has been found missing. If that fails, the next call tries again. */
	CompletableFuture<?> copyIfNeeded() {
		if (!this.spread && this.store.get().hasSeveralNodes()) {
			return this.job.repository().spreadControlValues().thenCompose((done) -> {
				this.spread = true;
				this.job.setUncopied(!this.job.view().isEmpty());
				return copyIfNeeded();
			});
		}
		return !this.job.isUncopied() ? CompletableFuture.completedFuture(null)
				: copyRuns().exceptionally((failure) -> false)
					.thenAccept((isCopied) -> this.job.setUncopied(!isCopied));
	}

	/**
	 * Copies the last run and the history, under the locks that a run needs too.
	 * @return completes with {@code false} if that is not possible now
	 */
	private CompletableFuture<Boolean> copyRuns() {
		if (this.job.declaredLock().hasRounds()) {
			return this.job.repository().underControlLocks(this::copy);
		}
		LockName lock = this.job.lock();
		if (lock == null || isNearARun()) {
			return CompletableFuture.completedFuture(false);
		}
		String role = this.job.declaredLock().role();
		CompletableFuture<Optional<Lease>> acquisition = (role != null)
				? CompletableFuture.completedFuture(LibraryRequest.run(this.roles.apply(role)::enter))
				: this.store.get().tryLock(lock, Duration.ZERO);
		return acquisition.thenCompose((found) -> found
			.map((lease) -> copy(this.job.repository().under(lease)).whenComplete((done, failure) -> lease.release()))
			.orElseGet(() -> CompletableFuture.completedFuture(false)));
	}

	private boolean isNearARun() {
		JobTiming timing = this.job.timing(this.job.view());
		Instant next = timing.next();
		boolean isNear = next != null && next.isBefore(timing.now().plus(DISTANCE))
				&& this.job.pauses().current() == null;
		return isNear || this.job.isBusy();
	}

	private CompletableFuture<Boolean> copy(RunRepository repository) {
		long version = this.job.version();
		return repository.copyToAllKeys(() -> this.job.version() == version && !this.job.isBusy());
	}

}
