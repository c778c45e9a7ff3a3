package io.quorumlock.simulation;

import java.util.List;

import io.quorumlock.quorum.engine.LockEngine;

/**
 * One client in a history.
 *
 * @param process its process
 * @param connections its connections to the nodes
 * @param weather the network conditions of each
 * @param engine its engine
 * @param users the users that acquire locks in it
 */
record SimulatedInstance(SimulatedProcess process, List<SimulatedConnection> connections, List<ChangingWeather> weather,
		LockEngine engine, List<SimulatedUser> users) {

}
