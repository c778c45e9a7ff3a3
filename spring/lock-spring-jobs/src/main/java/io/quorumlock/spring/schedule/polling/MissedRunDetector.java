package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.annotation.OnMissed;
import io.quorumlock.election.Leadership;
import io.quorumlock.spring.method.job.JobLock;
import io.quorumlock.spring.schedule.repository.BriefLeases;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.timing.JobTiming;
import io.quorumlock.spring.schedule.timing.Schedule;

/**
 * Judges from what a poll has read whether this instance should call a job, and reports
 * its finding as a {@link PollEvent}. No method blocks.
 */
record MissedRunDetector(JobState job, Supplier<JobStore> store, ApplicationState application,
		Function<String, Leadership> roles, JobStateReader stateReader) {

	/** How long a poll waits for a lock that is taken. */
	private static final Duration LOCK_WAIT = Duration.ofSeconds(2);

	/** Returns whether the job needs no role, or this instance leads its role. */
	boolean mayRunHere() {
		String role = this.job.declaredLock().role();
		return role == null || this.roles.apply(role).isLeader();
	}

	/**
	 * Returns whether the job's runs cannot be queried, because the application has its
	 * own lock manager or because the job's lock is not known yet.
	 */
	boolean isBlind() {
		return !this.store.get().canBeQueried() || (this.job.lock() == null && !this.job.declaredLock().hasRounds());
	}

	/**
	 * Completes with whether a call would find the job's lock free. If the lock is taken,
	 * this method queues for it and releases it at once. A query alone would never find a
	 * lock free that is in constant use, or that an instance retains.
	 * @param afterWaiting runs if another holder has had the lock in the meantime
	 */
	CompletableFuture<Boolean> awaitLock(Supplier<CompletableFuture<?>> afterWaiting) {
		if (isBlind() || !(this.job.declaredLock() instanceof JobLock.Plain) || this.stateReader.isLockFree()) {
			return CompletableFuture.completedFuture(true);
		}
		return BriefLeases
			.under((holder) -> this.store.get().tryLock(Objects.requireNonNull(this.job.lock()), LOCK_WAIT, holder),
					(lease) -> CompletableFuture.completedFuture(true))
			.thenCompose((wasFree) -> wasFree ? afterWaiting.get().thenApply((done) -> true)
					: CompletableFuture.completedFuture(false));
	}

	PollEvent finding(PollState state, RoundParticipation rounds, boolean isLockFree) {
		if (needsCall(state, rounds)) {
			return isLockFree ? PollEvent.FOUND_DUE : PollEvent.FOUND_DUE_BUT_LOCKED;
		}
		JobTiming timing = this.job.timing(this.job.view());
		Instant next = timing.next();
		if (next != null && next.isBefore(timing.now().plus(Schedule.TOLERANCE))) {
			return PollEvent.FOUND_NEARLY_DUE;
		}
		return isBlind() ? PollEvent.FOUND_NOTHING : PollEvent.FOUND_NOT_DUE;
	}

	/** Whether this instance should call the method, provided that its lock is free. */
	boolean needsCall(PollState state, RoundParticipation rounds) {
		TaskHandle handle = this.job.origin().handle();
		Instant now = this.job.now();
		if (handle == null || handle.timing().notBefore().isAfter(now) || this.application.isStopped()
				|| this.job.isBusy() || this.job.pauses().current() != null || !mayRunHere()
				|| this.stateReader.isRunningElsewhere()) {
			return false;
		}
		JobView view = this.job.view();
		if (!state.allowsExtraCall(view.history())) {
			return false;
		}
		if (state.isUrgent() && isBlind() && this.job.definition().onMissed() == OnMissed.RUN) {
			return true;
		}
		Instant at = this.job.timing(this.job.runKind().withoutHolder(view)).callAt(state.isUrgent());
		Instant ready = handle.timing().notBefore().plus(state.isUrgent() ? Duration.ZERO : Schedule.TOLERANCE);
		return (at != null && !at.isAfter(now) && !ready.isAfter(now)) || rounds.isToBeJoined(view);
	}

}
