package io.quorumlock.spring.schedule.run;

import java.util.concurrent.Future;

import io.quorumlock.spring.schedule.scheduler.JobTrigger;
import io.quorumlock.spring.schedule.timing.DynamicJobName;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.TaskScheduler;

/**
 * What the scheduler calls for a job of {@code Jobs.schedule}. The object lasts until the
 * job is cancelled, however often its trigger and its task are replaced.
 */
public interface DynamicJob extends Runnable {

	/**
	 * Passes the job to a scheduler.
	 * @return the future, or {@code null} if the trigger has no further time
	 */
	default @Nullable Future<?> start(TaskScheduler scheduler, JobTrigger trigger) {
		return trigger.start(scheduler, this);
	}

	/** Learns of a new trigger that no scheduler has been given. */
	default void declare(JobTrigger trigger) {
	}

	/** Learns that the application has cancelled the job. */
	default void cancelled() {
	}

	/** Creates the jobs, with or without locks. */
	@FunctionalInterface
	interface Factory {

		/**
		 * Creates a job that this instance does not have yet.
		 * @param work runs the application's latest task
		 */
		DynamicJob create(DynamicJobName name, JobTrigger trigger, Runnable work);

	}

}
