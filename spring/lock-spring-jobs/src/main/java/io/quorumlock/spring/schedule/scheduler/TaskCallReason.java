package io.quorumlock.spring.schedule.scheduler;

/** Why the scheduler calls a task. */
public enum TaskCallReason {

	/** The task's own schedule has fired, as it does on every instance. */
	TICK,

	/**
	 * The library has submitted an extra call, because the job is due and no instance has
	 * run it, or because this instance has yet to join a round.
	 */
	CATCH_UP,

	/** An operator wants the job to run now. */
	OPERATOR

}
