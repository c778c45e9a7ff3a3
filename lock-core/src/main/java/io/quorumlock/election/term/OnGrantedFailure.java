package io.quorumlock.election.term;

import io.quorumlock.election.LeadershipGranted;

/**
 * What a new leader does if a listener throws an exception for {@link LeadershipGranted}.
 */
public enum OnGrantedFailure {

	/** The instance logs the exception, and stays the leader. */
	LOG,
	/** The instance steps down, so that another instance can try. */
	STEP_DOWN

}
