package io.quorumlock.spring.schedule.run;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import io.quorumlock.LockException;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.annotation.OnMissed;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.schedule.polling.JobPoller;
import io.quorumlock.spring.schedule.polling.JobState;
import io.quorumlock.spring.schedule.polling.PollEvent;
import io.quorumlock.spring.schedule.polling.SkipLog;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.scheduler.TaskCallReason;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.timing.DueRun;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.JobTiming;
import io.quorumlock.spring.schedule.timing.Schedule;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * Decides whether one call of a job begins a run, and tells the {@link JobPoller} and the
 * log. A call of a locked method and a call that opens a round take the same steps, but
 * in a different order: a round checks the pause first, because a paused job must not
 * join a round either.
 */
public final class RunDecision {

	private static final Logger logger = Loggers.get(RunDecision.class);

	/** A delay that outlasts an ordinary restart or failover of the store. */
	private static final Duration LONG_DELAY = Duration.ofMinutes(1);

	private final Supplier<JobStore> store;

	private final JobPoller poller;

	private final JobState job;

	private final TaskCallReason reason;

	/** The job with the schedules that it had when the call began. */
	private final JobDefinition calledAs;

	/** The answers to {@link #askAhead}, if that was called. */
	private volatile @Nullable CompletableFuture<Obstacles> obstacles;

	private volatile boolean postponed;

	public RunDecision(Supplier<JobStore> store, JobPoller poller, TaskCallReason reason) {
		this.store = store;
		this.poller = poller;
		this.job = poller.job();
		this.reason = reason;
		this.calledAs = this.job.definition();
	}

	/**
	 * Returns the run that is due, or {@code null} if there is none. If a newer version
	 * has saved the last run, this instance cannot tell whether the job is due, and would
	 * overwrite data that it does not understand. It then leaves the job to the instances
	 * of that version, unless an operator has asked for the run.
	 */
	public @Nullable DueRun due(JobTiming timing) {
		if (this.reason != TaskCallReason.OPERATOR && !this.calledAs.equals(this.job.definition())) {
			// Spring has replaced the schedule while the call waited for the store
			return null;
		}
		OptionalInt newer = timing.view().newerFormat();
		if (newer.isEmpty() || this.reason == TaskCallReason.OPERATOR) {
			return timing.due(this.reason);
		}
		if (this.job.recordFailure()) {
			logger.atWarn()
				.addKeyValue("job", this.job.name())
				.log("{} does not run on this instance, as its last run was saved by a newer "
						+ "version (format {}). Update this instance. If no instance of that version is left, run "
						+ "the method once by hand, with the endpoint 'lockjobs'. For that, expose the endpoint, and "
						+ "set management.endpoint.lockjobs.access=unrestricted", this.job.subject(), newer.getAsInt());
		}
		return null;
	}

	/**
	 * Asks the store whether the job must wait, and tells the poller if so. A job must
	 * wait if it is paused, or if the store has just lost its data and a pause may still
	 * have to be restored. It also waits while leases are too short for long work. An
	 * operator's run never waits.
	 */
	public boolean isHeldBack() {
		if (this.reason == TaskCallReason.OPERATOR) {
			return false;
		}
		Obstacles found = this.store.get().await(Objects.requireNonNullElseGet(this.obstacles, this::ask));
		if (found.isPaused()) {
			SkipLog.skipped(this.job, SkipLog.PAUSED);
			this.poller.on(PollEvent.CALL_DECIDED);
			return true;
		}
		this.postponed = found.isRecovering() || this.store.get().grantsShortLeases();
		if (this.postponed) {
			SkipLog.skipped(this.job, "the store or this instance has just started, so the run is postponed");
			this.poller.on(PollEvent.CALL_REFUSED);
			return true;
		}
		return false;
	}

	/** Returns whether the job was last held back because something has just started. */
	boolean isPostponed() {
		return this.postponed;
	}

	/**
	 * Sends the queries of {@link #isHeldBack} now, so that they share a batch with other
	 * requests.
	 */
	void askAhead() {
		this.obstacles = ask();
	}

	private CompletableFuture<Obstacles> ask() {
		return this.store.get()
			.together(() -> this.job.origin().isRecovering().thenCombine(this.job.pauses().refresh(), Obstacles::new));
	}

	/** Notes that the call has found out whether a run is due. */
	public void decided(JobTiming timing) {
		if (timing.view().newerFormat().isEmpty()) {
			this.job.recordSuccess();
		}
		this.poller.on(PollEvent.CALL_DECIDED);
	}

	/** Logs that a run begins, if it catches up a run that was missed or cut short. */
	public void logIfCatchUp(DueRun due, JobTiming timing) {
		HistoryEntry unfinished = timing.unfinished();
		if (unfinished != null && this.reason != TaskCallReason.OPERATOR && timing.job().onMissed() == OnMissed.RUN) {
			logger.atInfo()
				.addKeyValue("job", this.job.name())
				.log("{} runs again, because its run for {} on instance '{}' was cut short", this.job.subject(),
						local(unfinished.dueAt()), unfinished.instance());
		}
		else if (this.reason == TaskCallReason.CATCH_UP) {
			logIfMissed(due.run(), timing);
		}
	}

	/** A poll is late after each restart, so its line has the level debug. */
	private void logIfMissed(ScheduledRun run, JobTiming timing) {
		if (!run.missedSince().orElse(run.dueAt()).isBefore(timing.now().minus(Schedule.TOLERANCE))) {
			return;
		}
		List<Schedule> schedules = timing.job().schedules();
		boolean isPoll = schedules.stream().anyMatch((schedule) -> schedule.isPoll(run.dueAt()));
		// Spring calls a method with a rate or a delay after each start in any case
		boolean canSkip = !this.job.declaredLock().hasRounds() && !this.job.isDynamic()
				&& schedules.stream().noneMatch(Schedule::isRelative);
		logger.atLevel(isPoll ? Level.DEBUG : Level.INFO)
			.addKeyValue("job", this.job.name())
			.log("{} was due at {} and no instance ran it, so it runs now{}{}", this.job.subject(), local(run.dueAt()),
					run.missedSince()
						.map((since) -> ". This run also catches up the missed runs since " + local(since))
						.orElse(""),
					canSkip ? ". To skip missed runs instead, set onMissed = SKIP" : "");
	}

	private static OffsetDateTime local(Instant time) {
		return time.truncatedTo(ChronoUnit.SECONDS).atZone(ZoneId.systemDefault()).toOffsetDateTime();
	}

	/**
	 * Notes that the call could not decide, because a lock is taken or the store does not
	 * answer.
	 */
	public void refused(LockException refusal) {
		if (this.reason == TaskCallReason.OPERATOR) {
			logger.atInfo()
				.addKeyValue("job", this.job.name())
				.log("{} does not run now: {}", this.job.subject(), refusal.getMessage());
			return;
		}
		SkipLog.skipped(this.job, String.valueOf(refusal.getMessage()));
		if (needsAttention(refusal) && this.job.recordFailure()) {
			logger.atWarn()
				.addKeyValue("job", this.job.name())
				.log("{} waits until an instance can run it: {}", this.job.subject(), refusal.getMessage());
		}
		if (refusal instanceof LockNotAcquiredException taken
				&& taken.getHolder().filter(this::isOtherRunner).isPresent()) {
			this.poller.on(PollEvent.CALL_YIELDED);
		}
		else {
			this.poller.on(PollEvent.CALL_REFUSED);
		}
	}

	/**
	 * An unavailable store has a warning of its own. A job adds one only if its run is
	 * lost, or has been delayed for long.
	 */
	private boolean needsAttention(LockException refusal) {
		if (refusal instanceof QuorumUnavailableException && this.job.definition().onMissed() == OnMissed.RUN) {
			Duration overdue = this.poller.assembler().overdue();
			return overdue != null && overdue.compareTo(LONG_DELAY) > 0;
		}
		return !(refusal instanceof LockNotAcquiredException);
	}

	/**
	 * Returns whether another instance is known to run this job. If such an instance
	 * holds the lock for something else, its own call is refused too, and it tries again
	 * soon.
	 */
	private boolean isOtherRunner(String holder) {
		return !holder.equals(this.store.get().instance())
				&& this.job.view().history().runs().stream().anyMatch((run) -> run.isOf(holder));
	}

	private record Obstacles(boolean isRecovering, boolean isPaused) {
	}

}
