package io.quorumlock.election.term;

import io.quorumlock.election.Leadership;
import io.quorumlock.election.LeadershipEvent;
import io.quorumlock.election.LeadershipGranted;

/** Receives the events of the roles of this instance. */
@FunctionalInterface
public interface LeadershipListener {

	/**
	 * Handles an event. The events of a role arrive in order, on that role's own thread.
	 * <p>
	 * A slow listener delays the later events of the role and the next term of this
	 * instance. It does not delay renewals or other roles, and
	 * {@link Leadership#isLeader()} still changes immediately. An exception is logged. If
	 * the exception is for a {@link LeadershipGranted} event, {@link OnGrantedFailure}
	 * decides whether the instance steps down.
	 */
	void onEvent(LeadershipEvent event);

}
