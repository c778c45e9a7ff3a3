package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.support.CronExpression;

/**
 * Decides whether a scheduled method is due, from its last run on any instance. A run
 * also covers the times at which the method would have been due while it lasted, as on a
 * single instance.
 */
sealed interface Schedule {

	/** By how much a timer is early at most. */
	Duration TIMER_ERROR = Duration.ofMillis(10);

	/** By how much the clock may have been set since a timer was started. */
	Duration TOLERANCE = Duration.ofSeconds(1);

	/** An instance whose clock is ahead by more keeps no other from running a method. */
	Duration LARGEST_SKEW = Duration.ofMinutes(1);

	/** A method that is called more often is late for a short while at most. */
	Duration LONG = Duration.ofSeconds(10);

	/** When it is due next: in the past if it is overdue, {@code null} for never. */
	@Nullable Instant next(Run.Last last, Instant now);

	/** When the method was due that the scheduler calls now, if it never ran before. */
	default Instant first(Instant now) {
		return now;
	}

	/** The last due time up to a limit, given one that is not after it. */
	default Instant latest(Instant due, Instant limit) {
		return due;
	}

	/**
	 * The first due time after that of a run, if it lies before the one that is run now.
	 */
	default @Nullable Instant missed(Run last, Instant due) {
		return null;
	}

	/**
	 * Whether an instance that finds the method not due yet calls it when it is. Spring's
	 * scheduler calls it at the same times on all instances, or after a short while.
	 */
	boolean callsWhenDue(Duration left);

	/** How much earlier than due Spring's scheduler may call the method. */
	Duration tolerance(Instant due);

	/**
	 * Due at certain times of the day, which all instances know by the same name: if
	 * their clocks differ, the first one that gets there runs the method.
	 */
	record Cron(CronExpression expression, ZoneId zone) implements Schedule {

		@Override
		public @Nullable Instant next(Run.Last last, Instant now) {
			Run run = last.run();
			// A timer that is early may call a short method before it is due
			Instant covered = run.endedAt().isAfter(run.dueAt()) ? run.endedAt() : run.dueAt();
			boolean isClockWrong = covered.isAfter(now.plus(LARGEST_SKEW));
			return after(isClockWrong ? now.minus(last.age()) : covered);
		}

		@Override
		public Instant first(Instant now) {
			Instant limit = now.plus(TIMER_ERROR);
			Instant due = after(now.minus(Run.RETENTION));
			return (due != null && !due.isAfter(limit)) ? latest(due, limit) : now;
		}

		/**
		 * By bisection, as an expression only knows its next time, and a million may have
		 * been missed.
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
		public @Nullable Instant missed(Run last, Instant due) {
			Instant first = after(last.dueAt());
			return (first != null && first.isBefore(due)) ? first : null;
		}

		/**
		 * A call in the last moments before the method is due may be a late one for the
		 * time before.
		 */
		@Override
		public Duration tolerance(Instant due) {
			return TIMER_ERROR;
		}

		@Override
		public boolean callsWhenDue(Duration left) {
			return left.compareTo(TOLERANCE) <= 0;
		}

		private @Nullable Instant after(Instant time) {
			ZonedDateTime next = this.expression.next(time.atZone(this.zone));
			return (next != null) ? next.toInstant() : null;
		}

	}

	/** Due at a fixed rate, counted from when the method was due before. */
	record Rate(Duration period) implements Schedule {

		@Override
		public Instant next(Run.Last last, Instant now) {
			Run run = last.run();
			// A late start does not delay the next run
			long covered = periods(run.dueAt(), run.startedAt()) + periods(run.startedAt(), run.endedAt());
			return now.minus(last.sinceDue()).plus(this.period.multipliedBy(covered + 1));
		}

		@Override
		public Instant latest(Instant due, Instant limit) {
			return due.plus(this.period.multipliedBy(periods(due, limit)));
		}

		/**
		 * Half a period, as due times are counted by the clocks of the nodes, and so are
		 * not exactly a period apart.
		 */
		@Override
		public @Nullable Instant missed(Run last, Instant due) {
			Instant first = last.dueAt().plus(this.period);
			return first.plus(this.period.dividedBy(2)).isBefore(due) ? first : null;
		}

		private long periods(Instant from, Instant to) {
			return to.isAfter(from) ? Duration.between(from, to).dividedBy(this.period) : 0;
		}

		@Override
		public Duration tolerance(Instant due) {
			return shorter(this.period.dividedBy(10));
		}

		@Override
		public boolean callsWhenDue(Duration left) {
			return this.period.compareTo(LONG) >= 0;
		}

	}

	/** Due a fixed time after the last run has ended. */
	record Delay(Duration delay) implements Schedule {

		@Override
		public Instant next(Run.Last last, Instant now) {
			return now.minus(last.age()).plus(this.delay);
		}

		@Override
		public Duration tolerance(Instant due) {
			return shorter(this.delay.dividedBy(10));
		}

		@Override
		public boolean callsWhenDue(Duration left) {
			return this.delay.compareTo(LONG) >= 0;
		}

	}

	private static Duration shorter(Duration tolerance) {
		return (tolerance.compareTo(TOLERANCE) < 0) ? tolerance : TOLERANCE;
	}

}
