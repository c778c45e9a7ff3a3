package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import io.quorumlock.FencingToken;
import io.quorumlock.LockName;
import io.quorumlock.spring.method.job.JobLock;
import io.quorumlock.spring.schedule.repository.JobPauses;
import io.quorumlock.spring.schedule.repository.JobStateRepository;
import io.quorumlock.spring.schedule.scheduler.TaskCallReason;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.RoundProgress;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.schedule.timing.DueRun;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.JobTiming;
import io.quorumlock.spring.schedule.timing.RunKind;
import io.quorumlock.spring.schedule.timing.Schedule;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * The mutable state of one job on this instance: whether a call is in progress, and the
 * latest {@link JobView} of its stored runs.
 * <p>
 * A job is either <em>idle</em> or <em>busy</em>. {@link #begin} admits one call at a
 * time, so the job never overlaps with itself on this instance, whichever threads call
 * it. An operator's request that meets a busy job is remembered, and {@link #end} returns
 * it.
 * <p>
 * The view has two sources. The <em>holder</em> of the job's lock knows the truth,
 * because nobody else can change the runs. An <em>observer</em> queries the store without
 * the lock, so its answer may be outdated when it arrives. These rules keep the view from
 * going back in time:
 * <ul>
 * <li>An observer's answer is dropped if a holder has changed the view since the query
 * began, or if a save is still in progress.</li>
 * <li>An empty answer never replaces what is known, so a store that has lost its data
 * does not make this instance forget the last run.</li>
 * <li>The holder's view is kept with its fencing token. As long as the token stays the
 * same, as it does for a leader, a call need not read the runs again.</li>
 * </ul>
 * <p>
 * The scheduler's threads, the timer thread, the item threads and the threads that
 * complete the store's answers all use this class. The fields that are not volatile are
 * guarded by its monitor.
 */
public final class JobState {

	private final String name;

	private final JobGroup group;

	private final JobLock declaredLock;

	private final JobOrigin origin;

	private final Ticker time;

	private final List<JobListener> listeners;

	private final JobStateRepository repository;

	private volatile @Nullable LockName lock;

	private volatile @Nullable RoundProgress progress;

	/** Whether the runs may be missing under one of the job's keys, or on some nodes. */
	private volatile boolean uncopied;

	/** A time of a former schedule that was due when that schedule was replaced. */
	private volatile Schedule.@Nullable Tick owed;

	/** Whether this job has had a problem since its last success. */
	private final AtomicBoolean failing = new AtomicBoolean();

	private volatile Duration clockLead = Duration.ZERO;

	/** Whether a call is acquiring the lease, or is running. */
	private boolean busy;

	/** Whether an operator has asked for a run while the job was busy. */
	private boolean requested;

	private JobView view = JobView.EMPTY;

	/** When the view was seen, by the monotonic clock. */
	private long seenAt;

	/**
	 * Rises whenever a holder changes the view or a save ends, which outdates all queries
	 * that began earlier.
	 */
	private long version;

	/** The number of saves that are in progress. */
	private int saving;

	/** The view of the latest holder on this instance. Queries never replace it. */
	private @Nullable HeldView held;

	JobState(String name, JobGroup group, JobLock lock, JobStateRepository repository, JobOrigin origin, Ticker time,
			List<JobListener> listeners) {
		this.name = name;
		this.group = group;
		this.declaredLock = lock;
		this.lock = lock.lock();
		this.repository = repository;
		this.origin = origin;
		this.time = time;
		this.listeners = listeners;
	}

	/** Returns the job with its present schedules, which may change at any time. */
	public JobDefinition definition() {
		return this.origin.definition();
	}

	/**
	 * Returns the time on the clock by which the job is scheduled. All times of its runs
	 * come from this clock, whereas its pauses use the system's clock.
	 */
	public Instant now() {
		return this.origin.now();
	}

	public String name() {
		return this.name;
	}

	/** Returns the name of the job's {@link JobGroup}. */
	String group() {
		return this.group.name();
	}

	public boolean isDynamic() {
		return this.origin instanceof DynamicJobOrigin;
	}

	/** Names the job at the beginning of a message. */
	public String subject() {
		return (isDynamic() ? "Job " : "Scheduled method ") + this.name;
	}

	public JobLock declaredLock() {
		return this.declaredLock;
	}

	/**
	 * Returns the lock with which the runs are saved. It is {@code null} for a job with
	 * items, and until the first call if the lock has a key from an expression.
	 */
	@Nullable LockName lock() {
		return this.lock;
	}

	/** Notes the lock that a call is about to take. */
	public void runsUnder(LockName name) {
		this.lock = name;
	}

	RunKind runKind() {
		return this.declaredLock.hasRounds() ? RunKind.ROUND : RunKind.SINGLE;
	}

	public JobOrigin origin() {
		return this.origin;
	}

	public JobPauses pauses() {
		return this.repository.pauses();
	}

	public JobStateRepository repository() {
		return this.repository;
	}

	boolean isUncopied() {
		return this.uncopied;
	}

	void setUncopied(boolean uncopied) {
		this.uncopied = uncopied;
	}

	/**
	 * Returns how far this instance's clock is ahead of the clock of the instance that
	 * began the latest run.
	 */
	Duration clockLead() {
		return this.clockLead;
	}

	void setClockLead(Duration lead) {
		this.clockLead = lead.isNegative() ? Duration.ZERO : Collections.min(List.of(lead, SavedRun.LARGEST_SKEW));
	}

	public @Nullable RoundProgress progress() {
		return this.progress;
	}

	public void sawProgress(@Nullable RoundProgress seen) {
		this.progress = seen;
	}

	/** Marks the job as busy. Returns {@code false} if another call is in progress. */
	public synchronized boolean begin(TaskCallReason reason) {
		if (this.busy) {
			this.requested |= reason == TaskCallReason.OPERATOR;
			return false;
		}
		this.busy = true;
		return true;
	}

	/**
	 * Marks the job as idle, and returns whether an operator has asked for a run
	 * meanwhile.
	 */
	public synchronized boolean end() {
		boolean again = this.requested;
		this.busy = false;
		this.requested = false;
		return again;
	}

	public synchronized boolean isBusy() {
		return this.busy;
	}

	/**
	 * Records a problem that keeps the job from running or from being saved. Returns
	 * whether it is the first since the last success, and should therefore be logged.
	 */
	public boolean recordFailure() {
		return !this.failing.getAndSet(true) && !this.group.failing().getAndSet(true);
	}

	public void recordSuccess() {
		this.failing.set(false);
		this.group.failing().set(false);
	}

	/** Tells the {@link JobListener listeners} that a run or a round has ended. */
	public void announceEnd(HistoryEntry.Outcome outcome, Duration duration) {
		this.listeners.forEach((listener) -> listener.ended(group(), outcome, duration));
	}

	public synchronized void beginSaving() {
		this.saving++;
	}

	public synchronized void endSaving() {
		this.saving--;
		this.version++;
	}

	/** Returns the latest view, with its present age. */
	public JobView view() {
		long now = this.time.nanos();
		synchronized (this) {
			return this.view.olderBy(Duration.ofNanos(now - this.seenAt));
		}
	}

	/**
	 * Returns the view that was seen under the lease with this token, or {@code null} if
	 * there is none. That view is still true, because no other instance can have run the
	 * job in the meantime.
	 */
	public @Nullable JobView viewUnder(FencingToken token) {
		long now = this.time.nanos();
		synchronized (this) {
			HeldView known = this.held;
			return (known != null && known.token().equals(token))
					? known.view().olderBy(Duration.ofNanos(now - known.seenAt())) : null;
		}
	}

	/**
	 * Records the view that a holder of the lock has read or is saving, and returns it
	 * merged with what was known before.
	 */
	public JobView sawAsHolder(JobView seen, FencingToken token) {
		long now = this.time.nanos();
		synchronized (this) {
			this.version++;
			replace(seen, now);
			this.held = new HeldView(this.view, token, now);
			return this.view;
		}
	}

	synchronized long version() {
		return this.version;
	}

	/**
	 * Records the answer to a query, unless a holder has changed the view since the query
	 * began or is still saving.
	 */
	void sawAsObserver(JobView seen, long versionAtQuery) {
		long now = this.time.nanos();
		synchronized (this) {
			if (this.version == versionAtQuery && this.saving == 0) {
				replace(seen, now);
			}
		}
	}

	private void replace(JobView seen, long now) {
		JobView known = this.view.olderBy(Duration.ofNanos(now - this.seenAt));
		SavedRun.Last former = known.last();
		SavedRun.Last last = seen.last();
		if (seen.isEmpty()) {
			// The store has lost its data, or keeps none
			this.view = known;
		}
		else if (former != null && last != null && former.run().equals(last.run())
				&& former.age().compareTo(last.age()) > 0) {
			// The run is the same but seems younger, because it may have reached the
			// store late. Keep the greater age
			this.view = new JobView(former, seen.history(), seen.newerFormat());
		}
		else {
			this.view = seen;
		}
		this.seenAt = now;
	}

	public JobTiming timing(JobView seen) {
		return timing(definition(), seen);
	}

	/** Returns the timing for the schedules of one call. */
	public JobTiming timing(JobDefinition scheduled, JobView seen) {
		Instant since = this.origin.inForceSince(seen.last());
		Schedule former = this.owed;
		JobDefinition job = (former == null || !scheduled.isEnabled()) ? scheduled
				: scheduled.with(Stream.concat(scheduled.schedules().stream(), Stream.of(former)).toList());
		return new JobTiming(job, runKind(), scheduled.runsThatCount(seen), since, now());
	}

	/**
	 * Lets the run that is due now outlive the cron expression, which is about to be
	 * replaced. The run may only be waiting for a thread. Its time stays one of the job's
	 * times, and has no effect once a run has covered it.
	 */
	public void keepDueRun() {
		DueRun due = timing(view()).due(TaskCallReason.CATCH_UP);
		if (due != null && definition().schedules().stream().noneMatch(Schedule::isRelative)) {
			this.owed = new Schedule.Tick(due.run().dueAt(), null);
		}
	}

	private record HeldView(JobView view, FencingToken token, long seenAt) {
	}

}
