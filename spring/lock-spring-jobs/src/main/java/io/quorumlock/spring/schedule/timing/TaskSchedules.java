package io.quorumlock.spring.schedule.timing;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;

import io.quorumlock.spring.schedule.scheduler.JobTrigger;
import io.quorumlock.spring.schedule.scheduler.SchedulerFields;
import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.schedule.scheduler.TaskTiming;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.support.CronExpression;
import org.springframework.scheduling.support.CronTrigger;

/** Takes the {@link Schedule} from a task that Spring has scheduled. */
public final class TaskSchedules {

	private TaskSchedules() {
	}

	/**
	 * Returns the schedule of a task, or {@code null} if its times cannot be computed in
	 * advance.
	 */
	public static @Nullable Schedule of(TaskHandle handle) {
		return of(handle.timing());
	}

	/** Returns the schedule of a dynamic job, until a scheduler has its task. */
	public static Schedule of(JobTrigger trigger) {
		Schedule schedule = of(trigger.timing(Clock.systemDefaultZone()));
		if (schedule == null) {
			throw new IllegalStateException("The time zone of a CronTrigger cannot be read in this version of Spring, "
					+ "so a job could run at wrong times. Update the lock library, or pass a PeriodicTrigger");
		}
		return schedule;
	}

	private static @Nullable Schedule of(TaskTiming timing) {
		return switch (timing.kind()) {
			case FIXED_RATE -> new Schedule.Rate(timing.period());
			case FIXED_DELAY -> new Schedule.Delay(timing.period());
			case TRIGGER, ONCE ->
				(timing.trigger() instanceof CronTrigger trigger) ? cron(trigger, timing.clock().getZone()) : null;
		};
	}

	/**
	 * Returns the schedule for one call of a task that was registered in code, whose
	 * trigger may be of any kind.
	 */
	public static Schedule ofCall(TaskHandle handle, Instant now) {
		Schedule periodic = (handle.timing().trigger() == null) ? of(handle) : null;
		return (periodic != null) ? periodic : new Schedule.Tick(handle.firedAt(now), null);
	}

	/** Returns a tick that only the runs of its own task can cover. */
	public static Schedule.Tick amongOthers(Schedule.Tick tick, TaskHandle handle) {
		return new Schedule.Tick(tick.at(), new RunsOfTask((of(handle) instanceof Schedule.Cron cron) ? cron : null));
	}

	private static @Nullable Schedule cron(CronTrigger trigger, ZoneId zoneOfClock) {
		ZoneId zone = SchedulerFields.zoneOf(trigger, zoneOfClock);
		return (zone != null) ? new Schedule.Cron(CronExpression.parse(trigger.getExpression()), zone) : null;
	}

}
