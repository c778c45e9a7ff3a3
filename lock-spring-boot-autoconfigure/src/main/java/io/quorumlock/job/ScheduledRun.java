package io.quorumlock.job;

import java.time.Instant;
import java.util.Optional;

import io.quorumlock.Lease;
import io.quorumlock.time.Ticker;

/**
 * The run of a scheduled method. It stands for all due times from {@link #missedSince()},
 * if there is one, to {@link #dueAt()}.
 *
 * @param dueAt the latest time at which the method was due, however late it runs
 * @param missedSince the first due time since the last run, if that was an earlier one
 * than {@code dueAt}; empty with {@code OnMissed.SKIP}
 */
public record ScheduledRun(Instant dueAt, Optional<Instant> missedSince) {

	/**
	 * The run of the calling thread. It is not known on other threads, except in a locked
	 * suspending function of Kotlin, where it follows the coroutine and its children.
	 * @return the run; one that is due now if the method was called by hand or in a unit
	 * test
	 */
	public static ScheduledRun current() {
		return RunScope.current();
	}

	/**
	 * The run of a lease, for the operators of a publisher:
	 * {@code ReactiveLease.current().map(ScheduledRun::of)}.
	 * @param lease the lease of the scheduled method
	 * @return the run; one that is due now for any other lease
	 */
	public static ScheduledRun of(Lease lease) {
		return (lease instanceof RunScope.Carrier carrier) ? carrier.run()
				: new ScheduledRun(Ticker.system().now(), Optional.empty());
	}

}
