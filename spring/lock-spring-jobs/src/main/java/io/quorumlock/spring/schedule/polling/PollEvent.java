package io.quorumlock.spring.schedule.polling;

/**
 * What has happened to a job on this instance. {@link PollState} says what follows from
 * each event.
 */
public enum PollEvent {

	/** Polling has started. */
	STARTED,

	/**
	 * Polling has started, but the job's runs cannot be queried, so that only a call can
	 * find out whether a run was missed.
	 */
	STARTED_BLIND,

	/** Spring's own call has begun, and may yet be skipped by other advice. */
	TICK_BEGAN,

	/** Spring's own call has reached the lock's interceptor. */
	TICK_REACHED_LOCK,

	/** Spring's own call has thrown an exception, whose cause may pass. */
	TICK_FAILED,

	/**
	 * A call has found out whether it has to run the job. It may also have found the job
	 * paused, or this instance to be a follower.
	 */
	CALL_DECIDED,

	/**
	 * A call could not find out whether the job is due, for example because the lock was
	 * taken or the store did not answer.
	 */
	CALL_REFUSED,

	/** A call has left the job to another instance, which seems to be running it. */
	CALL_YIELDED,

	/** A run on this instance has ended, whether it has succeeded or failed. */
	RUN_ENDED,

	/** A run on this instance was cut short, so that the job is still due. */
	RUN_CUT_SHORT,

	/** A call has added items to its round, or has left the round. */
	ROUND_CHANGED,

	/** A call of a job with items has ended, so that the job is no longer busy. */
	ITEM_CALL_ENDED,

	/** The call for an operator's run has ended, with or without a run. */
	OPERATOR_CALL_ENDED,

	/**
	 * This instance has become the leader of the job's role. It has skipped its ticks
	 * until now, and the role may have had no leader.
	 */
	ROLE_GRANTED,

	/** Spring has created other tasks for the job's method. */
	SCHEDULE_CHANGED,

	/** An operator has paused or resumed the job through this instance. */
	PAUSE_CHANGED,

	/** The application context has been started again after a stop. */
	CONTEXT_RESTARTED,

	/** A poll has found that this instance should call the job, whose lock is free. */
	FOUND_DUE,

	/** A poll has found that this instance should call the job, whose lock is taken. */
	FOUND_DUE_BUT_LOCKED,

	/**
	 * A poll has found no reason for a call, but the next scheduled time is near or has
	 * passed.
	 */
	FOUND_NEARLY_DUE,

	/** A poll has found no reason for a call, and no scheduled time that is near. */
	FOUND_NOT_DUE,

	/** A poll has found no reason for a call, but cannot query the job's runs. */
	FOUND_NOTHING,

	/** A poll has failed. */
	POLL_FAILED,

	/** The scheduler has not accepted the extra call, or its task was cancelled. */
	EXTRA_CALL_REJECTED,

	/** The extra call has returned or thrown. */
	EXTRA_CALL_ENDED

}
