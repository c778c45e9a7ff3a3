package io.quorumlock.simulation;

import java.util.concurrent.Executor;
import java.util.function.Function;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.term.LeadershipListener;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.quorum.engine.LockEngine;

/**
 * Creates the election of a client.
 */
@FunctionalInterface
public interface ElectionFactory {

	/**
	 * Makes an election.
	 * @param engine acquires the leases
	 * @param settings the settings of each role
	 * @param listener receives the events
	 * @param mailboxes deliver the events of each role
	 * @return the election
	 */
	LeaderElection create(LockEngine engine, Function<String, RoleSettings> settings, LeadershipListener listener,
			Function<String, ? extends Executor> mailboxes);

}
