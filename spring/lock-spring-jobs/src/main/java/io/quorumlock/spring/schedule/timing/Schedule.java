package io.quorumlock.spring.schedule.timing;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.SavedRun;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.support.CronExpression;

/**
 * One schedule of a job. It computes the scheduled times from the job's last run on any
 * instance. The times of a cron expression that pass while a run is in progress are
 * <em>covered</em> by that run and are skipped, as they would be on a single instance.
 */
public sealed interface Schedule {

	/** The most by which a timer may fire early. */
	Duration TIMER_ERROR = Duration.ofMillis(10);

	/**
	 * The most by which the clock is expected to be adjusted while a timer is waiting.
	 */
	Duration TOLERANCE = Duration.ofSeconds(1);

	/**
	 * The period from which a rate or a delay counts as long. With a shorter period, the
	 * poller waits for Spring's next call, because that call comes soon.
	 */
	Duration LONG = Duration.ofSeconds(10);

	/** A job whose scheduled times are at most this far apart counts as a poll. */
	Duration POLL = Duration.ofMinutes(5);

	/**
	 * Returns the next scheduled time after a run, which lies in the past if the job is
	 * due, or {@code null} if there is none.
	 */
	@Nullable Instant next(SavedRun.Last last, Instant now);

	/**
	 * Returns the first scheduled time, from the given one on, that has not passed or is
	 * worth catching up.
	 */
	default @Nullable Instant withoutRepeats(Instant time, SavedRun last, Instant now) {
		return time;
	}

	/** Returns the runs that may cover the times of this schedule. */
	default JobView runsThatCount(JobView view) {
		return view;
	}

	/** Returns whether the next scheduled time follows soon after the given one. */
	default boolean isPoll(Instant due) {
		return false;
	}

	/** Returns the first scheduled time after the schedule has come into force. */
	@Nullable Instant first(Instant since);

	/**
	 * Returns the scheduled time of a tick that comes now, for a job that has never run.
	 */
	default Instant present(Instant now) {
		return now;
	}

	/** Returns the scheduled time that follows a run which is in progress. */
	@Nullable Instant following(HistoryEntry run);

	/** Whether Spring counts the times from the start of each instance. */
	boolean isRelative();

	/**
	 * Returns whether a run with the given scheduled time may have belonged to this
	 * schedule. It is asked for runs whose schedule was not recorded.
	 */
	default boolean mayHaveHad(Instant due) {
		return true;
	}

	/**
	 * Returns the schedule in readable form. The store keeps a digest of this text, so
	 * changing the wording makes every schedule look changed.
	 */
	String describe();

	/**
	 * Returns the latest scheduled time that is not after a limit.
	 * @param due a scheduled time that is not after the limit
	 */
	default Instant latest(Instant due, Instant limit) {
		return due;
	}

	/**
	 * Returns the first scheduled time that lies between the last run and the run that is
	 * due now, or {@code null} if none was missed.
	 */
	default @Nullable Instant missed(SavedRun last, Instant due) {
		return null;
	}

	/**
	 * Returns how long the poller waits for Spring's own call after the job has become
	 * due. Waiting makes sense if Spring calls at the same times on all instances, or
	 * calls again soon.
	 */
	Duration gracePeriod();

	/** Returns how much earlier than due Spring's scheduler may call the method. */
	Duration tolerance();

	/**
	 * A cron expression. Its scheduled times are the same instants on all instances. If
	 * their clocks differ, the first instance to reach a time runs the job.
	 */
	record Cron(CronExpression expression, ZoneId zone) implements Schedule {

		@Override
		public @Nullable Instant next(SavedRun.Last last, Instant now) {
			return after(covered(last, now));
		}

		/**
		 * Leaves out the times that came a second time when the clocks were set back, if
		 * the job has run the first time. A job that runs in each hour repeats nothing in
		 * that night, which simply has one more hour.
		 */
		@Override
		public @Nullable Instant withoutRepeats(Instant time, SavedRun last, Instant now) {
			LocalDateTime local = LocalDateTime.ofInstant(time, this.zone);
			ZoneOffsetTransition change = this.zone.getRules().getTransition(local);
			if (change == null || time.isBefore(change.getInstant()) || !time.isBefore(now)
					|| (names(local.minusHours(1)) && names(local.plusHours(1)))) {
				return time;
			}
			Instant doneUntil = Collections.min(List.of(last.dueAt(), change.getInstant().minusMillis(1)));
			Instant repeatedUntil = doneUntil.plus(change.getDuration().abs());
			return time.isAfter(repeatedUntil) ? time
					: after(Collections.min(List.of(repeatedUntil, now.minusNanos(1))));
		}

		private boolean names(LocalDateTime time) {
			return time.equals(this.expression.next(time.minusSeconds(1)));
		}

		@Override
		public boolean isPoll(Instant due) {
			return isUpTo(after(due), due.plus(POLL));
		}

		@Override
		public @Nullable Instant first(Instant since) {
			return after(since);
		}

		@Override
		public Instant present(Instant now) {
			Instant limit = now.plus(TIMER_ERROR);
			Instant due = after(now.minus(SavedRun.RETENTION));
			return (due != null && !due.isAfter(limit)) ? latest(due, limit) : now;
		}

		@Override
		public @Nullable Instant following(HistoryEntry run) {
			return after(run.startedAt().isAfter(run.dueAt()) ? run.startedAt() : run.dueAt());
		}

		@Override
		public boolean isRelative() {
			return false;
		}

		/**
		 * Accepts the times of the expression, and any time that is not a whole second,
		 * because such a time belongs to an operator's run.
		 */
		@Override
		public boolean mayHaveHad(Instant due) {
			return !due.equals(due.truncatedTo(ChronoUnit.SECONDS)) || due.equals(after(due.minusMillis(1)));
		}

		@Override
		public String describe() {
			return "cron " + this.expression;
		}

		/**
		 * Finds the time by bisection, because an expression can only compute its next
		 * time, and a million times may have been missed.
		 */
		@Override
		public Instant latest(Instant due, Instant limit) {
			Instant found = due;
			Instant end = limit;
			while (isUpTo(after(found), end)) {
				Instant middle = found.plusMillis(Duration.between(found, end).toMillis() / 2);
				Instant next = after(middle);
				if (next != null && isUpTo(next, end)) {
					found = next;
				}
				else {
					end = middle;
				}
			}
			return found;
		}

		private static boolean isUpTo(@Nullable Instant time, Instant limit) {
			return time != null && !time.isAfter(limit);
		}

		@Override
		public @Nullable Instant missed(SavedRun last, Instant due) {
			Instant next = after(last.dueAt());
			Instant first = (next != null) ? withoutRepeats(next, last, due) : null;
			return (first != null && first.isBefore(due)) ? first : null;
		}

		/**
		 * Allows only for the error of a timer. A call that comes any earlier may be a
		 * late call for the previous scheduled time.
		 */
		@Override
		public Duration tolerance() {
			return TIMER_ERROR;
		}

		@Override
		public Duration gracePeriod() {
			return TOLERANCE;
		}

		private @Nullable Instant after(Instant time) {
			ZonedDateTime next = this.expression.next(time.atZone(this.zone));
			return (next != null) ? next.toInstant() : null;
		}

	}

	/** A rate or a delay. */
	sealed interface Periodic extends Schedule {

		/**
		 * How long the poller waits for Spring's own call of a frequent job, in addition
		 * to one period.
		 */
		Duration SLACK = Duration.ofSeconds(3);

		Duration period();

		@Override
		default boolean isPoll(Instant due) {
			return period().compareTo(POLL) <= 0;
		}

		@Override
		default Instant first(Instant since) {
			return since;
		}

		@Override
		default Instant following(HistoryEntry run) {
			return run.startedAt().plus(period());
		}

		@Override
		default boolean isRelative() {
			return true;
		}

		@Override
		default Duration gracePeriod() {
			return (period().compareTo(LONG) >= 0) ? TIMER_ERROR : period().plus(SLACK);
		}

		@Override
		default Duration tolerance() {
			return Collections.min(List.of(period().dividedBy(10), TOLERANCE));
		}

	}

	/** A fixed rate, counted from the scheduled time of the last run. */
	record Rate(Duration period) implements Periodic {

		@Override
		public Instant next(SavedRun.Last last, Instant now) {
			SavedRun run = last.run();
			// A late start does not delay the next run. After a run that has outlasted
			// its period, the latest time that has passed is due
			long periods = periods(run.dueAt(), run.startedAt()) + Math.max(1, periods(run.startedAt(), run.endedAt()));
			return now.minus(last.sinceDue()).plus(this.period.multipliedBy(periods));
		}

		@Override
		public Instant latest(Instant due, Instant limit) {
			return due.plus(this.period.multipliedBy(periods(due, limit)));
		}

		/**
		 * Counts a time as missed only if it lies more than half a period before the
		 * present run. The scheduled times are computed from ages that the store
		 * measures, so they are not exactly one period apart.
		 */
		@Override
		public @Nullable Instant missed(SavedRun last, Instant due) {
			Instant first = last.dueAt().plus(this.period);
			return first.plus(this.period.dividedBy(2)).isBefore(due) ? first : null;
		}

		private long periods(Instant from, Instant to) {
			return to.isAfter(from) ? Duration.between(from, to).dividedBy(this.period) : 0;
		}

		@Override
		public String describe() {
			return "every " + inShortForm(this.period);
		}

	}

	/** A fixed delay, counted from the end of the last run. */
	record Delay(Duration period) implements Periodic {

		@Override
		public Instant next(SavedRun.Last last, Instant now) {
			return now.minus(last.age()).plus(this.period);
		}

		@Override
		public String describe() {
			return inShortForm(this.period) + " after each run";
		}

	}

	/**
	 * The schedule of a task that was registered in code with a trigger. It consists of
	 * the one time for which the trigger has just fired.
	 *
	 * @param own the runs that belong to this task if other tasks call the method too, or
	 * {@code null} if all runs do
	 */
	record Tick(Instant at, @Nullable RunsOfTask own) implements Schedule {

		public Tick {
			at = at.truncatedTo(ChronoUnit.MILLIS);
		}

		@Override
		public JobView runsThatCount(JobView view) {
			return (this.own != null) ? this.own.in(view, this.at) : view;
		}

		/**
		 * Returns {@code false} if the history proves that no run has begun for this
		 * time, and that no earlier run of the task has lasted until then.
		 */
		public boolean mayHaveHadRun(JobView view) {
			if (!view.history().reachesBackTo(this.at)) {
				return true;
			}
			// Without a cron expression, any run may be the task's own
			JobView ofTask = (this.own != null && this.own.cron() != null) ? runsThatCount(view) : view;
			return ofTask.history().runs().stream().anyMatch((run) -> {
				Duration duration = run.duration();
				return run.dueAt().equals(this.at) || (run.dueAt().isBefore(this.at)
						&& ((duration != null) ? !run.startedAt().plus(duration).isBefore(this.at.minus(TOLERANCE))
								: run.equals(view.latestRun())));
			});
		}

		@Override
		public @Nullable Instant next(SavedRun.Last last, Instant now) {
			return this.at.isAfter(covered(last, now)) ? this.at : null;
		}

		@Override
		public Instant first(Instant since) {
			return this.at;
		}

		@Override
		public @Nullable Instant following(HistoryEntry run) {
			return null;
		}

		@Override
		public boolean isRelative() {
			return false;
		}

		@Override
		public Duration gracePeriod() {
			return TOLERANCE;
		}

		@Override
		public Duration tolerance() {
			return TOLERANCE;
		}

		@Override
		public String describe() {
			return "a trigger in code";
		}

	}

	/**
	 * Returns the instant up to which the last run covers the scheduled times. That is
	 * normally its end.
	 */
	private static Instant covered(SavedRun.Last last, Instant now) {
		SavedRun run = last.run();
		// A timer that fires early may let a short run end before its scheduled time
		Instant covered = run.endedAt().isAfter(run.dueAt()) ? run.endedAt() : run.dueAt();
		boolean isClockWrong = covered.isAfter(now.plus(SavedRun.LARGEST_SKEW));
		return isClockWrong ? now.minus(last.age()) : covered;
	}

	private static String inShortForm(Duration period) {
		return period.toString().substring(2).toLowerCase(Locale.ROOT);
	}

}
