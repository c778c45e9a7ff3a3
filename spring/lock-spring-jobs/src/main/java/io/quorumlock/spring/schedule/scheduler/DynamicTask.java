package io.quorumlock.spring.schedule.scheduler;

/**
 * The task of a dynamic job. It knows its job, so the library guesses nothing about its
 * calls.
 */
public interface DynamicTask extends Runnable {

	/** Receives the handle of a new schedule, before the scheduler can call the task. */
	void scheduledWith(TaskHandle handle);

}
