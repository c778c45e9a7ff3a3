package io.quorumlock.spring.method.job;

import io.quorumlock.spring.method.call.BeanMethod;
import io.quorumlock.spring.method.call.CallLeaseSource;
import io.quorumlock.spring.method.call.MethodCall;

/**
 * The job that the {@code @Scheduled} annotations of one method declare.
 */
public interface MethodJob {

	/** Returns whether the job has a repeating schedule, that is, no disabled cron. */
	boolean isEnabled();

	/** Adds the job to those of the application, at startup. */
	void register(JobLock lock, BeanMethod method);

	/**
	 * Returns whether the job follows its own annotations, as opposed to a task that was
	 * registered in code and calls the method.
	 */
	boolean hasOwnSchedule();

	/**
	 * Returns the source for a call of the method. If the scheduler has made the call,
	 * the source skips the method unless the job is due.
	 * @param unscheduled the source if other code calls the method
	 * @param scheduled the source if the scheduler calls the method
	 */
	CallLeaseSource source(MethodCall call, CallLeaseSource unscheduled, RunLeaseSources scheduled);

}
