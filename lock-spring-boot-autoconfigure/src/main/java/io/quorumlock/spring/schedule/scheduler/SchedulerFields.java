package io.quorumlock.spring.schedule.scheduler;

import java.time.ZoneId;

import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.boot.ForeignField;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ConcurrentTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;
import org.springframework.scheduling.support.CronTrigger;

/**
 * Reads what the schedulers and triggers of Spring keep in private fields, and warns once
 * for each field that a version of Spring no longer has.
 */
public final class SchedulerFields {

	private static final String SECURITY_WRAPPER = "org.springframework.security.scheduling."
			+ "DelegatingSecurityContextTaskScheduler";

	private static final WarnOnce warnOnce = new WarnOnce(LoggerFactory.getLogger(SchedulerFields.class));

	private SchedulerFields() {
	}

	/**
	 * Returns the zone in which a trigger fires, or {@code null} if that cannot be found
	 * out.
	 */
	public static @Nullable ZoneId zoneOf(CronTrigger trigger, ZoneId zoneOfClock) {
		if (ForeignField.CRON_ZONE.typeIn(CronTrigger.class) != ZoneId.class) {
			warnOfMissing(ForeignField.CRON_ZONE, CronTrigger.class,
					"jobs keep the cron expression and the zone that their annotation had at startup",
					"name the zone in @Scheduled, and restart the application after changing a cron expression");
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
					: (work) -> work;
		}
		if (scheduler instanceof ThreadPoolTaskScheduler || scheduler instanceof SimpleAsyncTaskExecutor
				|| scheduler instanceof ConcurrentTaskExecutor) {
			warnOfMissing(ForeignField.SCHEDULER_DECORATOR, scheduler.getClass(),
					"the items of jobs may run without the scheduler's TaskDecorator",
					"make that decorator the application's only TaskDecorator bean");
		}
		return null;
	}

	/** Returns the scheduler within a wrapper, or {@code null} if none is found. */
	static @Nullable TaskScheduler delegateOf(Object scheduler) {
		if (ForeignField.SCHEDULER_DELEGATE.read(scheduler) instanceof TaskScheduler inner && inner != scheduler) {
			return inner;
		}
		if (scheduler.getClass().getName().equals(SECURITY_WRAPPER)) {
			warnOfMissing(ForeignField.SCHEDULER_DELEGATE, scheduler.getClass(),
					"jobs may miss the clock and the TaskDecorator of the wrapped scheduler",
					"leave that scheduler on the system's clock, and make its decorator the application's only "
							+ "TaskDecorator bean");
		}
		return null;
	}

	private static void warnOfMissing(ForeignField field, Class<?> owner, String consequence, String remedy) {
		warnOnce.about(field)
			.log("This version of {} has no readable field '{}', so {}. Update the lock starter. Until then, {}",
					owner.getName(), field.fieldName(), consequence, remedy);
	}

}
