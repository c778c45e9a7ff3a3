package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.spring.method.call.BeanMethod;
import org.jspecify.annotations.Nullable;

/**
 * The state of a scheduled method on this instance: the call that is under way, and what
 * is known of the last run. Thread-safe.
 */
final class JobState {

	private final ScheduledJob job;

	private final @Nullable String role;

	private final BeanMethod method;

	/** Whether a call asks for the lease, or has it. */
	private boolean busy;

	/** Why the method was called again meanwhile. */
	private @Nullable Trigger again;

	private boolean missed;

	private boolean failing;

	private @Nullable Instant plannedAt;

	private Run.@Nullable Last last;

	private long seenAt;

	private @Nullable FencingToken seenUnder;

	private @Nullable FencingToken historyUnder;

	private volatile RunHistory history = RunHistory.EMPTY;

	private volatile @Nullable LockName lock;

	private volatile @Nullable JobPause pause;

	private final AtomicBoolean awaitsResume = new AtomicBoolean();

	JobState(ScheduledJob job, @Nullable String role, BeanMethod method) {
		this.job = job;
		this.role = role;
		this.method = method;
	}

	ScheduledJob job() {
		return this.job;
	}

	@Nullable String role() {
		return this.role;
	}

	BeanMethod method() {
		return this.method;
	}

	/** Begins a call, unless another one is under way, which is then repeated. */
	synchronized boolean begin(Trigger trigger) {
		if (this.busy) {
			boolean byOperator = trigger == Trigger.OPERATOR || this.again == Trigger.OPERATOR;
			this.again = byOperator ? Trigger.OPERATOR : Trigger.RETRY;
			return false;
		}
		this.busy = true;
		return true;
	}

	/** Ends a call, and returns why to call again if somebody wanted that meanwhile. */
	synchronized @Nullable Trigger end() {
		Trigger next = this.again;
		this.busy = false;
		this.again = null;
		return next;
	}

	synchronized void miss() {
		this.missed = true;
	}

	synchronized boolean takeMissed() {
		boolean result = this.missed;
		this.missed = false;
		return result;
	}

	/** Notes whether the nodes fail, and returns whether that is the first in a row. */
	synchronized boolean fails(boolean failure) {
		boolean first = failure && !this.failing;
		this.failing = failure;
		return first;
	}

	/** Plans a call, unless one is planned that comes early enough. */
	synchronized boolean plan(Instant at, Instant now) {
		Instant planned = this.plannedAt;
		if (planned != null && planned.isAfter(now) && !planned.isAfter(at)) {
			return false;
		}
		this.plannedAt = at;
		return true;
	}

	/**
	 * Whether this instance has seen the last run under the same lease, so that no other
	 * instance can have run the method since.
	 */
	synchronized boolean knowsLastUnder(FencingToken token) {
		return token.equals(this.seenUnder);
	}

	synchronized void saw(Run.@Nullable Last run, FencingToken token, long nanos) {
		this.seenUnder = token;
		// The nodes may have known of the same run for a shorter time
		if (run != null && (this.last == null || !run.run().equals(this.last.run()))) {
			this.last = run;
			this.seenAt = nanos;
		}
	}

	synchronized boolean isLast(Run run) {
		return this.last != null && run.equals(this.last.run());
	}

	/** The last run, with its present age. */
	synchronized Run.@Nullable Last last(long nanos) {
		return (this.last != null) ? new Run.Last(this.last.run(), this.last.age().plusNanos(nanos - this.seenAt))
				: null;
	}

	/** The lock with which the runs are saved, once the method has been called. */
	@Nullable LockName lock() {
		return this.lock;
	}

	void runsUnder(LockName name) {
		this.lock = name;
	}

	/** Whether a run only opens a round, in which all instances run items. */
	boolean hasItems() {
		return LockName.ofJob(this.job.name()).equals(this.lock);
	}

	RunHistory history() {
		return this.history;
	}

	synchronized boolean knowsHistoryUnder(FencingToken token) {
		return token.equals(this.historyUnder);
	}

	CompletionStage<Void> save(RunHistory changed, Lease lease) {
		synchronized (this) {
			this.history = changed;
			this.historyUnder = lease.fencingToken();
		}
		return changed.save(lease, this.job);
	}

	/** Returns the one that was seen before. */
	synchronized @Nullable JobPause sawPause(@Nullable JobPause seen) {
		JobPause former = this.pause;
		this.pause = seen;
		return former;
	}

	AtomicBoolean awaitsResume() {
		return this.awaitsResume;
	}

	JobStatus status(Instant now, long nanos, RunHistory runs) {
		Run.Last known = last(nanos);
		if (known == null) {
			return new JobStatus(this.job.name(), this.job.name(), this.role, "", null, JobStatus.State.WAITING, null, null,
					this.job.isCron() ? now.plus(this.job.pauseAfter(now)) : null, null, this.pause, null, runs.runs());
		}
		Run run = known.run();
		Duration sinceSuccess = (run.succeededAt() != null)
				? Duration.between(run.succeededAt(), run.endedAt()).plus(known.age()) : null;
		return new JobStatus(this.job.name(), this.job.name(), this.role, "", null, JobStatus.State.WAITING, null, run,
				this.job.next(known, now), sinceSuccess, this.pause, null,
				runs.runs());
	}

}
