package io.quorumlock.spring.schedule.run;

import io.quorumlock.spring.schedule.scheduler.JobTrigger;
import io.quorumlock.spring.schedule.timing.DynamicJobName;

/**
 * What the scheduler calls for a job of {@code Jobs.schedule}. The object lasts until the
 * job is cancelled, however often its trigger and its task are replaced.
 */
public interface DynamicJob extends Runnable {

	/** Learns of a new trigger that no scheduler has been given. */
	default void declare(JobTrigger trigger) {
	}

	/** Learns that the application has cancelled the job. */
	default void cancelled() {
	}

	/** Returns a job that runs on every instance. */
	static DynamicJob uncoordinated(DynamicJobName name, Runnable work) {
		return new DynamicJob() {

			@Override
			public void run() {
				work.run();
			}

			@Override
			public String toString() {
				return "Job " + name.name();
			}

		};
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
