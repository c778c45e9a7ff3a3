package io.quorumlock.spring.schedule.watch;

import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.tap.CallReason;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.time.Futures;

/**
 * Spares a call the job's lock if the call would only find out that it has nothing to do.
 * The filter may skip a call, but never decides that a call runs. Thread-safe.
 * <p>
 * Which question is the cheapest depends on when an instance's ticks come. If they come
 * at the same moment as those of the instance that runs the job, a refused lock takes one
 * round trip. If they come later, the lock is free again, and taking it, reading and
 * releasing it take three. An instance that has met this case therefore begins its ticks
 * with a query, until a query finds the job due.
 */
public final class CallFilter {

	private final JobWatch watch;

	private final JobState job;

	private final JobObserver observer;

	private volatile boolean queriesFirst;

	CallFilter(JobWatch watch, JobState job, JobObserver observer) {
		this.watch = watch;
		this.job = job;
		this.observer = observer;
	}

	/**
	 * Returns whether a call is needless, and tells the watch if so. This method may
	 * block for one query.
	 * @param scheduled the job with the schedules that apply to the call
	 */
	public boolean skips(JobDefinition scheduled, CallReason reason) {
		if (reason == CallReason.OPERATOR || !this.job.type().isLockWorthSparing()) {
			return false;
		}
		boolean isQuerying = this.queriesFirst && reason == CallReason.TICK && !isDone(scheduled, reason);
		if (isQuerying) {
			Futures.await(this.observer.refresh());
		}
		if (isDone(scheduled, reason) || (isQuerying && this.job.pauses().current() != null)) {
			this.watch.decided();
			return true;
		}
		if (isQuerying && this.observer.isRunningElsewhere()) {
			this.watch.yielded();
			return true;
		}
		this.queriesFirst = false;
		return false;
	}

	/**
	 * Returns whether the last known run covers a call. The view may be outdated, but a
	 * later run would cover the call too.
	 */
	private boolean isDone(JobDefinition scheduled, CallReason reason) {
		JobView view = this.job.view().settled();
		return view.last() != null && this.job.timing(scheduled, view).due(reason) == null;
	}

	/** Notes that a call has held the lock without running the job. */
	public void lockWasNeedless() {
		this.queriesFirst = true;
	}

}
