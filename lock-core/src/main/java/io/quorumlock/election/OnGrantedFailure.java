package io.quorumlock.election;

/** The reaction to a listener that fails on {@link LeadershipGranted}. */
public enum OnGrantedFailure {

	/** Logs the failure, and leads. */
	LOG,
	/** Steps down, so that another instance can try. */
	STEP_DOWN

}
