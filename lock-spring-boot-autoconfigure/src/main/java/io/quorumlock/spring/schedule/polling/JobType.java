package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.quorumlock.LockName;
import io.quorumlock.spring.schedule.timing.JobLock;
import io.quorumlock.spring.schedule.timing.RunKind;
import org.jspecify.annotations.Nullable;

/**
 * What keeps a job from running twice: a lock, a role, or a lock for each item. The type
 * is chosen when the job is registered, and does everything that differs between these
 * three. No method blocks.
 */
public sealed interface JobType permits SingleRunJob, RoundJob {

	static JobType of(JobLock lock, JobHost host) {
		if (lock instanceof JobLock.Role role) {
			return new LeaderJob(role, host);
		}
		return (lock instanceof JobLock.Plain plain) ? new LockedJob(plain, host) : new RoundJob();
	}

	RunKind runKind();

	/**
	 * Returns the role whose leader runs the job, or {@code null} if any instance does.
	 */
	default @Nullable String role() {
		return null;
	}

	/** Returns whether this instance may run the job at present. */
	default boolean mayRunHere() {
		return true;
	}

	/**
	 * Returns whether this instance keeps the lock when a run has ended, as a leader
	 * does.
	 */
	default boolean keepsLockAfterRun() {
		return false;
	}

	/**
	 * Returns whether an annotation guards the method, which takes a proxy and has the
	 * attribute {@code onMissed}.
	 */
	boolean isAnnotated();

	/** Notes the lock that a call is about to take. */
	default void runsUnder(LockName lock) {
	}

	/**
	 * Tells the watch whatever it must know about a call that has ended without a lease.
	 */
	default void endedWithoutLease(JobPoller poller) {
	}

	/** Returns whether it is known with which locks the runs are saved. */
	boolean isLockKnown();

	/** Returns the polling interval while nothing is expected to happen. */
	Duration idleInterval();

	/**
	 * Returns for how long the watch leaves a due job to the instance that ran it last.
	 * Without that, all instances would race for each run of a rate or a delay.
	 */
	default Duration headStart() {
		return Duration.ZERO;
	}

	/**
	 * Returns whether each call asks the store for the same lock, so that a
	 * {@link CallFilter} can save round trips.
	 */
	default boolean isLockWorthSparing() {
		return false;
	}

	/** Has the observer query the runs from the place where this type saves them. */
	CompletableFuture<?> observe(JobStateReader stateReader, long version);

	/**
	 * Has the copier copy the runs under the locks of this type, and completes with
	 * whether that was possible.
	 */
	CompletableFuture<Boolean> copyRuns(JobCopier copier);

	/**
	 * Completes with whether a call would find its lock free. The lock must be known.
	 * @param stateReader the observer, which has just refreshed the job
	 * @param afterWaiting runs if another holder has had the lock in the meantime
	 */
	default CompletableFuture<Boolean> awaitLock(JobStateReader stateReader,
			Supplier<CompletableFuture<?>> afterWaiting) {
		return CompletableFuture.completedFuture(true);
	}

}
