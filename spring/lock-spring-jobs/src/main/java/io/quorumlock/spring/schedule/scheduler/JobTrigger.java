package io.quorumlock.spring.schedule.scheduler;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;

import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.support.CronTrigger;
import org.springframework.scheduling.support.PeriodicTrigger;
import org.springframework.util.Assert;

/**
 * The trigger of a dynamic job, as an immutable value. Two of them are equal if they
 * describe the same schedule.
 *
 * @param period the fixed rate or the fixed delay, or zero for a cron expression
 * @param cron the cron expression with its zone, or {@code null} for the other kinds
 * @param zone the zone of the cron expression, which {@code CronTrigger.equals} ignores
 * in Spring Framework 6
 */
public record JobTrigger(TaskTiming.Kind kind, Duration period, Duration initialDelay, @Nullable CronTrigger cron,
		@Nullable ZoneId zone) {

	/** The store keeps times in milliseconds. */
	private static final Duration SHORTEST = Duration.ofMillis(1);

	private static final Duration LONGEST = Duration.ofDays(36_500);

	/**
	 * Reads one of Spring's triggers.
	 * @throws IllegalArgumentException if its times cannot be computed in advance
	 */
	public static JobTrigger of(Trigger trigger) {
		Assert.notNull(trigger, "'trigger' must not be null");
		// A subclass of the application may leave out times, which would then be caught
		// up
		boolean isOfSpring = trigger.getClass().getPackageName().equals(CronTrigger.class.getPackageName());
		if (isOfSpring && trigger instanceof CronTrigger cron) {
			return new JobTrigger(TaskTiming.Kind.TRIGGER, Duration.ZERO, Duration.ZERO, cron,
					SchedulerFields.zoneOf(cron, ZoneId.systemDefault()));
		}
		if (isOfSpring && trigger instanceof PeriodicTrigger periodic) {
			return new JobTrigger(periodic.isFixedRate() ? TaskTiming.Kind.FIXED_RATE : TaskTiming.Kind.FIXED_DELAY,
					require("period", periodic.getPeriodDuration(), SHORTEST),
					require("initial delay",
							Objects.requireNonNullElse(periodic.getInitialDelayDuration(), Duration.ZERO),
							Duration.ZERO),
					null, null);
		}
		throw new IllegalArgumentException("The missed times of a " + trigger.getClass().getName()
				+ " cannot be computed, so it cannot schedule a job. Pass Spring's CronTrigger or PeriodicTrigger. "
				+ "To change a schedule, call schedule() again. To leave out some times, let the task return at once");
	}

	private static Duration require(String what, Duration value, Duration least) {
		Assert.isTrue(value.compareTo(least) >= 0 && value.compareTo(LONGEST) <= 0, () -> "The " + what
				+ " of a job must be between " + least.toMillis() + " ms and 100 years, but was " + value);
		return value;
	}

	/**
	 * Returns this trigger with an initial delay that is at least as long as the given
	 * one.
	 */
	public JobTrigger notBefore(Duration delay) {
		return new JobTrigger(this.kind, this.period, Collections.max(List.of(this.initialDelay, delay)), this.cron,
				this.zone);
	}

	/** Returns when a scheduler with the given clock would run the job. */
	public TaskTiming timing(Clock clock) {
		return new TaskTiming(this.kind, this.period, Instant.EPOCH, this.cron, clock);
	}

	/**
	 * Passes a task to a scheduler, in the way that {@code @Scheduled} does.
	 * @return the future, or {@code null} if the cron expression has no further time
	 */
	public @Nullable Future<?> start(TaskScheduler scheduler, Runnable task) {
		if (this.cron != null) {
			return scheduler.schedule(task, this.cron);
		}
		boolean isRate = this.kind == TaskTiming.Kind.FIXED_RATE;
		if (this.initialDelay.isZero()) {
			return isRate ? scheduler.scheduleAtFixedRate(task, this.period)
					: scheduler.scheduleWithFixedDelay(task, this.period);
		}
		Instant start = scheduler.getClock().instant().plus(this.initialDelay);
		return isRate ? scheduler.scheduleAtFixedRate(task, start, this.period)
				: scheduler.scheduleWithFixedDelay(task, start, this.period);
	}

}
