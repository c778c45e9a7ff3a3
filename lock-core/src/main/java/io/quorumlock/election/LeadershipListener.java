package io.quorumlock.election;

/** Receives the events of the roles of this instance. */
@FunctionalInterface
public interface LeadershipListener {

	/**
	 * Called for the events of one role one after the other on that role's own thread. A
	 * slow listener delays later events of the role and the next term of this instance,
	 * but neither renewal, nor other roles, nor the closing of the gate, which
	 * {@link Leadership#isLeader()} shows at once. Exceptions are logged; after one on
	 * {@link LeadershipGranted}, the instance steps down if so configured.
	 */
	void onEvent(LeadershipEvent event);

}
