package io.quorumlock.spring.method.job;

import java.time.Duration;

import io.quorumlock.spring.method.call.CallLeaseSource;
import org.jspecify.annotations.Nullable;

/**
 * Creates the source from which a run of a job takes its lease. It is the job that
 * decides how long a run waits, and not the annotation.
 */
@FunctionalInterface
public interface RunLeaseSources {

	/**
	 * Returns the source for a run.
	 * @param waitTime how long the run waits for the lock, or {@code null} for the
	 * default
	 */
	CallLeaseSource withWaitTime(@Nullable Duration waitTime);

}
