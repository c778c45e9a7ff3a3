package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.LockName;
import io.quorumlock.election.Leadership;
import io.quorumlock.internal.LibraryRequest;
import io.quorumlock.spring.schedule.repository.BriefLeases;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.repository.RunRepository;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.schedule.timing.JobTiming;

/**
 * Copies the saved state of a job to the places that lack it, without waiting for the
 * job's next run, which may be a year away. There are three such cases:
 * <ul>
 * <li>A run that was saved under only some of the job's keys is copied to the others, so
 * that the next deployment can rename the class or change the schedule.</li>
 * <li>In a quorum, a saved value may be missing on some nodes. Reading it as the lock's
 * holder copies it to those nodes, so that the servers can be replaced one by one.</li>
 * <li>The values of a dynamic job expire. They are saved again at an interval, so that
 * they stay for as long as an instance has the job, however seldom it runs.</li>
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

	/** Whether this instance has renewed the control values, but not yet the runs. */
	private volatile boolean renewsRuns;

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
		if (this.job.repository().isAged()) {
			return this.job.repository().renewControlValues().thenCompose((isRenewed) -> {
				this.renewsRuns = isRenewed;
				return copyRunsIfNeeded();
			});
		}
		return copyRunsIfNeeded();
	}

	private CompletableFuture<?> copyRunsIfNeeded() {
		if (this.renewsRuns) {
			SavedRun.Last last = this.job.view().last();
			this.renewsRuns = last == null || this.job.repository().needsRenewal(last.age());
		}
		if (!this.job.isUncopied() && !this.renewsRuns) {
			return CompletableFuture.completedFuture(null);
		}
		return copyRuns().exceptionally((failure) -> false).thenAccept((isCopied) -> {
			if (isCopied) {
				this.job.setUncopied(false);
				this.renewsRuns = false;
			}
		});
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
		return BriefLeases.under((holder) -> {
			if (role != null) {
				holder.accept(LibraryRequest.run(this.roles.apply(role)::enter).orElse(null));
			}
			else {
				this.store.get().tryLock(lock, Duration.ZERO, holder);
			}
		}, (lease) -> copy(this.job.repository().under(lease)));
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
		return repository.copyToAllKeys(this.renewsRuns, () -> this.job.version() == version && !this.job.isBusy());
	}

}
