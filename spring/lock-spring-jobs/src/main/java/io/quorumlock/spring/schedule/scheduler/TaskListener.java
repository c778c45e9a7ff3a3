package io.quorumlock.spring.schedule.scheduler;

/** Learns that a {@code @Scheduled} method has other tasks than before. */
@FunctionalInterface
public interface TaskListener {

	/**
	 * Called before Spring schedules a task of a method, and again when it has created
	 * the method's bean. A cancellation is not reported.
	 * @param isComplete whether the bean has been created, so that no further task is
	 * added
	 */
	void tasksChanged(TaskOwner owner, boolean isComplete);

}
