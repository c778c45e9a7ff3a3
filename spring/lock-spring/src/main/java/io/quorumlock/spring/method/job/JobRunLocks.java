package io.quorumlock.spring.method.job;

import java.util.function.BiFunction;

import io.quorumlock.LockName;
import io.quorumlock.spring.method.call.CallLeaseSource;

/**
 * Runs the task of a job that has no annotation under its lock, with all the protection
 * of an annotated method. Implementations are thread-safe.
 */
public interface JobRunLocks {

	/** Throws an exception if the properties or the policy would refuse each run. */
	void check(LockName lock);

	/**
	 * Runs a task, unless its source skips it. In observe mode, the task always runs.
	 * @param source makes the source of the run from the sources of its lock
	 */
	void runJob(LockName lock, BiFunction<CallLeaseSource, RunLeaseSources, CallLeaseSource> source, Runnable task);

}
