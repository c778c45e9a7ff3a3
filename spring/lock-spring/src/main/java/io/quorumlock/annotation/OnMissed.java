package io.quorumlock.annotation;

/**
 * What happens if a {@code @Scheduled} method has missed a run. A run is missed if no
 * instance ran the method to its end for a scheduled time. For example, the instance
 * crashed during the run, the store was unavailable, or the role had no leader.
 */
public enum OnMissed {

	/**
	 * The missed run is caught up as soon as an instance can run the method. Several
	 * missed runs are caught up with a single run.
	 */
	RUN,

	/** The missed run is left out, and the method runs at its next scheduled time. */
	SKIP

}
