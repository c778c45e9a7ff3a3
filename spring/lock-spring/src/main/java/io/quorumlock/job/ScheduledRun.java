package io.quorumlock.job;

import java.time.Instant;
import java.util.Optional;

import io.quorumlock.Lease;
import io.quorumlock.job.internal.RunScope;
import io.quorumlock.time.Ticker;

/**
 * Tells a scheduled method for which scheduled times it is running. A run covers all
 * scheduled times from {@link #missedSince()}, if that is present, up to
 * {@link #dueAt()}. Use these times instead of the clock to select the data of a run,
 * because a run that is caught up begins late.
 * <p>
 * The run is also known in a method that has ShedLock's {@code @SchedulerLock}, if that
 * annotation takes its lock from this library.
 *
 * @param dueAt the latest scheduled time that the run covers, however late it has begun
 * @param missedSince the first scheduled time since the last run, if that lies before
 * {@code dueAt}. It is always empty with {@code OnMissed.SKIP}
 */
public record ScheduledRun(Instant dueAt, Optional<Instant> missedSince) {

	/**
	 * Returns the run that the calling thread is executing. The run is not known on other
	 * threads. The exception is a locked suspending function in Kotlin, where the run
	 * follows the coroutine and its children.
	 * @return the run. If your own code or a unit test has called the method, this is a
	 * run whose scheduled time is now
	 */
	public static ScheduledRun current() {
		return RunScope.current();
	}

	/**
	 * Returns the run for which a lease was acquired. Use this method in the operators of
	 * a {@code Mono} or {@code Flux}:
	 * {@code ReactiveLease.current().map(ScheduledRun::of)}.
	 * @param lease the lease of the scheduled method
	 * @return the run. For any other lease, this is a run whose scheduled time is now
	 */
	public static ScheduledRun of(Lease lease) {
		return (lease instanceof RunScope.Carrier carrier) ? carrier.run()
				: new ScheduledRun(Ticker.system().now(), Optional.empty());
	}

}
