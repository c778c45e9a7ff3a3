package io.quorumlock.spring.schedule.scheduler;

import java.time.ZoneId;

import io.quorumlock.spring.boot.ForeignField;
import org.jspecify.annotations.Nullable;

import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.support.CronTrigger;

/**
 * Reads what the schedulers and triggers of Spring keep in private fields.
 * {@link ForeignField} warns if a version of Spring lacks one of them.
 */
public final class SchedulerFields {

	/** Stands for the decorator of a scheduler that has none. */
	static final TaskDecorator NO_DECORATOR = (work) -> work;

	private SchedulerFields() {
	}

	/**
	 * Returns the zone in which a trigger fires, or {@code null} if that cannot be found
	 * out.
	 */
	public static @Nullable ZoneId zoneOf(CronTrigger trigger, ZoneId zoneOfClock) {
		if (ForeignField.CRON_ZONE.typeIn(CronTrigger.class) != ZoneId.class) {
			return null;
		}
		return (ForeignField.CRON_ZONE.read(trigger) instanceof ZoneId zone) ? zone : zoneOfClock;
	}

	/**
	 * Returns what a scheduler applies to its tasks, or {@code null} if that cannot be
	 * found out.
	 */
	static @Nullable TaskDecorator decoratorOf(Object scheduler) {
		if (ForeignField.SCHEDULER_DECORATOR.typeIn(scheduler.getClass()) == TaskDecorator.class) {
			return (ForeignField.SCHEDULER_DECORATOR.read(scheduler) instanceof TaskDecorator decorator) ? decorator
					: NO_DECORATOR;
		}
		return null;
	}

	/** Returns the scheduler within a wrapper, or {@code null} if none is found. */
	static @Nullable TaskScheduler delegateOf(Object scheduler) {
		return (ForeignField.SCHEDULER_DELEGATE.read(scheduler) instanceof TaskScheduler inner && inner != scheduler)
				? inner : null;
	}

}
