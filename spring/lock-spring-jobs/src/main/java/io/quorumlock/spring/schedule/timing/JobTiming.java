package io.quorumlock.spring.schedule.timing;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

import io.quorumlock.annotation.OnMissed;
import io.quorumlock.job.ScheduledRun;
import io.quorumlock.spring.schedule.scheduler.TaskCallReason;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.SavedRun;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a job is due, which run a call begins, and whether the job is overdue.
 * <p>
 * Every instance must come to the same decision from the same stored state. This record
 * is therefore a pure function of the job's schedules, one {@link JobView} and one
 * instant. It has no state, reads no clock, and may be used on any thread. Each
 * {@link Schedule} does the arithmetic for its own kind, and this record combines the
 * results. {@link #due} decides by the reason for the call:
 * <ul>
 * <li>A <em>tick</em> runs if a scheduled time has come that the last run does not cover,
 * or if the job has never run.</li>
 * <li>A <em>catch-up</em> runs only if such a time has come and the job has
 * {@code onMissed = RUN}.</li>
 * <li>An <em>operator's run</em> always runs. If the latest run failed or was cut short,
 * it repeats that run's scheduled time.</li>
 * </ul>
 * <p>
 * Several missed times are caught up by a single run, which has the latest of them as its
 * scheduled time. With {@code onMissed = RUN}, a run that was cut short is due again,
 * whereas a run that failed is not. Times from before a schedule came into force are
 * never caught up, and neither is a time that came twice when the clocks were set back,
 * if the job has run the first time.
 * <p>
 * A decision to run is only binding if the view was read by the holder of the job's lock,
 * or of its control locks for a job with items. The {@code JobPoller} uses
 * {@link #callAt} on a view that may be outdated, but only to decide when to submit a
 * call.
 *
 * @param inForceSince the time before which the schedules do not apply, or {@code null}
 * if they have applied since the last run
 */
public record JobTiming(JobDefinition job, RunKind kind, JobView view, @Nullable Instant inForceSince, Instant now) {

	/** A job is overdue when it is late by more than this. */
	static final Duration GRACE = Duration.ofSeconds(10);

	/**
	 * Returns the next scheduled time, which lies in the past if the job is due, or
	 * {@code null} if the job is never due again.
	 */
	public @Nullable Instant next() {
		return earliest(this::next);
	}

	/**
	 * Returns the next scheduled time, not counting the time of a run that is in
	 * progress.
	 */
	public @Nullable Instant nextAfterRunning() {
		HistoryEntry running = this.kind.unsaved(this.view, HistoryEntry.Outcome.RUNNING);
		return (running != null) ? earliest((schedule) -> schedule.following(running)) : next();
	}

	private @Nullable Instant next(Schedule schedule) {
		return next(schedule, false);
	}

	private @Nullable Instant next(Schedule schedule, boolean isTick) {
		SavedRun.Last last = this.view.last();
		if (last == null) {
			return schedule.first(Objects.requireNonNullElse(this.inForceSince, this.now));
		}
		Instant next = schedule.next(last, this.now);
		return inForce(schedule, (next == null || isTick) ? next : schedule.withoutRepeats(next, last.run(), this.now));
	}

	/**
	 * Replaces a time from before the schedule came into force with the first scheduled
	 * time since then.
	 */
	private @Nullable Instant inForce(Schedule schedule, @Nullable Instant time) {
		if (time == null || this.inForceSince == null || time.isAfter(this.inForceSince)) {
			return time;
		}
		return schedule.first(this.inForceSince);
	}

	private @Nullable Instant earliest(Function<Schedule, @Nullable Instant> time) {
		return this.job.schedules()
			.stream()
			.flatMap((schedule) -> Stream.ofNullable(time.apply(schedule)))
			.min(Instant::compareTo)
			.orElse(null);
	}

	/** Returns the run that a call begins, or {@code null} if the job is not due. */
	public @Nullable DueRun due(TaskCallReason reason) {
		if (reason == TaskCallReason.OPERATOR) {
			return forOperator();
		}
		if (!this.job.isEnabled() || (reason == TaskCallReason.CATCH_UP && !catchesUp())) {
			return null;
		}
		DueRun scheduled = scheduled(reason == TaskCallReason.TICK);
		HistoryEntry unfinished = catchesUp() ? unfinished() : null;
		if (unfinished != null) {
			return (scheduled != null) ? including(scheduled, unfinished) : again(unfinished);
		}
		if (scheduled == null && reason == TaskCallReason.TICK && this.view.last() == null) {
			return new DueRun(run(this.job.schedules().get(0).present(this.now), null), false, null);
		}
		return scheduled;
	}

	private DueRun forOperator() {
		HistoryEntry unfinished = unfinished();
		if (unfinished != null) {
			DueRun scheduled = catchesUp() ? scheduled(false) : null;
			if (scheduled != null) {
				return including(scheduled, unfinished);
			}
			DueRun again = again(unfinished);
			return (catchesUp() || again.isRepeat()) ? again : new DueRun(again.run(), false, firstSkipped());
		}
		DueRun repeat = afterFailure();
		if (repeat != null) {
			return repeat;
		}
		// On a clock that is behind, this run must not make the time of the last run due
		// again. A rate or a delay counts from ages, which do not depend on that clock
		Instant due = this.job.schedules().stream().allMatch(Schedule::isRelative)
				? this.kind.scheduledTime(this.now, this.view, this.now)
				: RunKind.afterLastRun(this.now, this.view, this.now);
		return new DueRun(run(due, missedBefore(due)), false, catchesUp() ? null : firstSkipped());
	}

	/**
	 * Returns the first scheduled time that has passed without a run. An operator's run
	 * becomes the last run and would hide that time, so it records the time as skipped.
	 */
	private @Nullable Instant firstSkipped() {
		Instant first = earliest((schedule) -> {
			Instant next = (this.view.last() == null && schedule.isRelative()) ? null : next(schedule);
			return (next != null) ? firstWithoutRun(schedule, next) : null;
		});
		return (first != null && first.isBefore(this.now)) ? first : null;
	}

	/**
	 * Returns a run that repeats the latest run if that has failed, and otherwise
	 * {@code null}.
	 */
	public @Nullable DueRun afterFailure() {
		HistoryEntry latest = this.view.latestRun();
		return (latest != null && latest.outcome() == HistoryEntry.Outcome.FAILED) ? again(latest) : null;
	}

	private DueRun again(HistoryEntry former) {
		SavedRun.Last last = this.view.last();
		return new DueRun(run(former.dueAt(), former.missedSince()),
				last != null && !former.dueAt().isAfter(last.run().dueAt()), null);
	}

	/**
	 * Combines the run that is due with a run that was cut short, so that one run covers
	 * both. That matters if the schedule has changed in between.
	 */
	private DueRun including(DueRun scheduled, HistoryEntry unfinished) {
		// Each instance computes the scheduled time of a rate or a delay from the age of
		// the last run, so two times that are this close mean the same run
		Duration apart = Duration.between(unfinished.dueAt(), scheduled.run().dueAt()).abs();
		if (this.job.schedules()
			.stream()
			.anyMatch((each) -> each.isRelative() && apart.compareTo(each.tolerance()) < 0)) {
			return new DueRun(run(unfinished.dueAt(), unfinished.missedSince()), false, null);
		}
		if (this.inForceSince == null || unfinished.dueAt().isAfter(this.inForceSince)) {
			return scheduled;
		}
		return new DueRun(
				run(scheduled.run().dueAt(), Objects.requireNonNullElse(unfinished.missedSince(), unfinished.dueAt())),
				false, null);
	}

	/** Returns the latest run if it was cut short. */
	public @Nullable HistoryEntry unfinished() {
		return this.kind.unsaved(this.view, HistoryEntry.Outcome.CUT_SHORT);
	}

	/**
	 * Returns the run for the latest scheduled time that has come, or {@code null} if
	 * none has. A tick may come slightly before its time.
	 */
	private @Nullable DueRun scheduled(boolean isTick) {
		Instant due = null;
		Instant skipped = null;
		for (Schedule schedule : this.job.schedules()) {
			Instant next = next(schedule, isTick);
			boolean mayBeEarly = isTick && !this.kind.needsExactTime(schedule);
			Instant limit = this.now.plus(mayBeEarly ? schedule.tolerance() : Duration.ZERO);
			if (next != null && !next.isAfter(limit)) {
				boolean beginsNow = this.view.last() == null && schedule.isRelative();
				Instant latest = beginsNow ? this.now : schedule.latest(next, limit);
				due = (due == null || latest.isAfter(due)) ? latest : due;
				Instant missed = firstWithoutRun(schedule, next);
				skipped = (skipped == null && !beginsNow && missed != null && latest.isAfter(missed)) ? missed
						: skipped;
			}
		}
		if (due == null) {
			return null;
		}
		due = this.kind.scheduledTime(due, this.view, this.now);
		return new DueRun(run(due, missedBefore(due)), false, catchesUp() ? null : skipped);
	}

	/**
	 * Returns the first scheduled time for which no run has begun. A time whose run was
	 * cut short has its own entry in the history, and does not count as skipped. After a
	 * loss of data, the history can also know a later run than the saved last run.
	 */
	private @Nullable Instant firstWithoutRun(Schedule schedule, Instant next) {
		HistoryEntry latest = this.view.latestRun();
		HistoryEntry begun = (latest != null && !latest.dueAt().isBefore(next)) ? latest : unfinished();
		return (begun != null && !begun.dueAt().isBefore(next.minus(schedule.tolerance()))) ? schedule.following(begun)
				: next;
	}

	/**
	 * Returns the first missed time that the run for a scheduled time catches up, or
	 * {@code null} if there is none.
	 */
	public @Nullable Instant missedBefore(Instant due) {
		SavedRun.Last last = this.view.last();
		Instant first = earliest((schedule) -> {
			if (last == null) {
				return schedule.isRelative() ? null : next(schedule);
			}
			return inForce(schedule, schedule.missed(last.run(), due));
		});
		return (catchesUp() && first != null && first.plusMillis(1).isBefore(due)) ? first : null;
	}

	/** Returns the run of an item in a round. The view must hold the item's last run. */
	public ScheduledRun ofItem(Instant due) {
		return run(due, (this.view.last() != null) ? missedBefore(due) : null);
	}

	private static ScheduledRun run(Instant due, @Nullable Instant missedSince) {
		return new ScheduledRun(due.truncatedTo(ChronoUnit.MILLIS),
				Optional.ofNullable(missedSince).map((since) -> since.truncatedTo(ChronoUnit.MILLIS)));
	}

	/**
	 * Returns when the poller should submit a call to the scheduler, if the job has not
	 * run by then. If Spring's own call is expected soon, the time leaves room for that
	 * call to come first.
	 * @param isRefused whether Spring's call for this time has already come without
	 * running the job
	 * @return the time, or {@code null} if only Spring's own calls run the job
	 */
	public @Nullable Instant callAt(boolean isRefused) {
		if (!catchesUp() || this.view.newerFormat().isPresent()) {
			return null;
		}
		HistoryEntry unfinished = unfinished();
		if (unfinished != null) {
			return Collections.min(List.of(unfinished.startedAt(), this.now));
		}
		return earliest((schedule) -> {
			Instant next = next(schedule);
			if (next == null) {
				return null;
			}
			boolean isExact = isRefused || (this.kind.needsExactTime(schedule) && this.view.last() != null);
			if (!isExact && this.view.last() == null) {
				return next.plus(Schedule.TOLERANCE);
			}
			return next.plus(isExact ? Schedule.TIMER_ERROR : schedule.gracePeriod());
		});
	}

	/**
	 * Returns for how long the job has been late, or {@code null} if it is not overdue. A
	 * run in progress is late once it has lasted both past the following scheduled time
	 * and for twice as long as the longest run in the history.
	 * @param notBefore the end of the initial delay on this instance
	 * @param clockLead how far this instance's clock is ahead of the clock of the
	 * instance that runs the job
	 */
	public @Nullable Duration overdue(Instant notBefore, Duration clockLead) {
		List<Instant> limits = new ArrayList<>();
		List<HistoryEntry> runs = this.view.history().runs();
		Duration longest = runs.stream()
			.flatMap((run) -> Stream.ofNullable(run.duration()))
			.max(Duration::compareTo)
			.orElse(Duration.ZERO);
		List<HistoryEntry> running = runs.stream().filter((run) -> this.kind.isRunning(run, this.view)).toList();
		for (HistoryEntry run : running) {
			Stream.ofNullable(earliest((schedule) -> schedule.following(run)))
				.forEach((next) -> limits.add(
						Collections.max(List.of(next, run.startedAt().plus(longest.multipliedBy(2)))).plus(clockLead)));
		}
		if ((running.isEmpty() || this.kind.mayOverlap()) && this.view.newerFormat().isEmpty()) {
			Stream.ofNullable(next()).forEach(limits::add);
			Stream.ofNullable(catchesUp() ? unfinished() : null).map(HistoryEntry::dueAt).forEach(limits::add);
		}
		return limits.stream()
			.min(Instant::compareTo)
			.map((limit) -> Duration.between(Collections.max(List.of(limit, notBefore)), this.now))
			.filter((late) -> late.compareTo(GRACE) > 0)
			.map((late) -> late.truncatedTo(ChronoUnit.MILLIS))
			.orElse(null);
	}

	private boolean catchesUp() {
		return this.job.onMissed() == OnMissed.RUN;
	}

}
