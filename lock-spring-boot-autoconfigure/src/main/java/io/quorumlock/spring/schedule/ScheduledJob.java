package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.quorumlock.annotation.OnMissed;
import io.quorumlock.job.ScheduledRun;
import org.jspecify.annotations.Nullable;

/**
 * A scheduled method that runs once for all instances.
 *
 * @param name class and method, the same on all instances
 * @param onMissed what to do if no instance has run it when it was due
 */
public record ScheduledJob(String name, List<Schedule> schedules, OnMissed onMissed) {

	/** Since when the method is due for a call, {@code null} if it is not. */
	@Nullable Instant due(Run.@Nullable Last last, Trigger trigger, Instant now) {
		if (trigger == Trigger.OPERATOR) {
			return now;
		}
		if (trigger != Trigger.SCHEDULER && this.onMissed == OnMissed.SKIP) {
			return null;
		}
		if (last == null) {
			return (trigger == Trigger.START) ? null : this.schedules.get(0).first(now);
		}
		for (Schedule schedule : this.schedules) {
			Instant next = schedule.next(last, now);
			if (next != null) {
				Duration early = (trigger == Trigger.SCHEDULER) ? schedule.tolerance(next) : Duration.ZERO;
				if (!next.isAfter(now.plus(early))) {
					return next;
				}
			}
		}
		return null;
	}

	/**
	 * The run that begins now, for a method that has been {@linkplain #due due} since a
	 * time.
	 */
	ScheduledRun run(Run.@Nullable Last last, Instant since, Instant now) {
		Instant due = since;
		for (Schedule schedule : this.schedules) {
			Instant next = (last != null) ? schedule.next(last, now) : null;
			if (next != null && !next.isAfter(now)) {
				due = Collections.max(List.of(due, schedule.latest(next, now)));
			}
		}
		return runAfter((last != null) ? last.run() : null, due.truncatedTo(ChronoUnit.MILLIS));
	}

	ScheduledRun runAfter(@Nullable Run last, Instant due) {
		return new ScheduledRun(due,
				(last == null || this.onMissed == OnMissed.SKIP) ? Optional.empty()
						: this.schedules.stream()
							.flatMap((schedule) -> Stream.ofNullable(schedule.missed(last, due)))
							.min(Instant::compareTo));
	}

	/** When to call a method that is not due yet; {@code null} leaves it to Spring. */
	@Nullable Instant callAt(Run.Last last, Instant now) {
		if (this.onMissed == OnMissed.SKIP) {
			return null;
		}
		return this.schedules.stream()
			.flatMap((schedule) -> Stream.ofNullable(schedule.next(last, now))
				.filter((next) -> next.isAfter(now) && schedule.callsWhenDue(Duration.between(now, next))))
			.min(Instant::compareTo)
			.orElse(null);
	}

	/** When the method is due next by any schedule, {@code null} for never. */
	@Nullable Instant next(Run.Last last, Instant now) {
		return this.schedules.stream()
			.flatMap((schedule) -> Stream.ofNullable(schedule.next(last, now)))
			.min(Instant::compareTo)
			.orElse(null);
	}

	/** How long it is from a short run that is due now to the next one. */
	public Duration pauseAfter(Instant now) {
		Instant due = now.plus(Schedule.TIMER_ERROR);
		Instant next = next(new Run.Last(new Run(due, due, due, null, ""), Duration.ZERO), now);
		return (next != null) ? Duration.between(now, next) : Run.RETENTION;
	}

	/** Whether all instances are called at the same times, whenever they were started. */
	boolean isCron() {
		return this.schedules.stream().allMatch(Schedule.Cron.class::isInstance);
	}
}
