package io.quorumlock.simulation;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.election.LeaderElection;

/**
 * One client's part in the elections of a history.
 */
final class SimulatedCandidate {

	private final SimulatedProcess process;

	private final LeaderElection election;

	private final List<SimulatedRole> roles = new ArrayList<>();

	private boolean stopped;

	/**
	 * A candidate that does not campaign yet.
	 * @param instance the client
	 * @param variant creates the election
	 * @param parts its part in each of the roles
	 */
	SimulatedCandidate(SimulatedInstance instance, Variant variant, List<SimulatedRole> parts) {
		this.process = instance.process();
		this.roles.addAll(parts);
		this.election = variant.elections()
			.create(instance.engine(), (role) -> role(role).settings(), (event) -> role(event.role()).onEvent(event),
					(role) -> role(role).mailbox());
	}

	void campaign() {
		this.roles.forEach((role) -> role.campaign(this.election));
	}

	/** Checks all roles after each step of this process. */
	void pollLeader() {
		for (SimulatedRole role : this.roles) {
			role.pollLeader();
		}
	}

	/** Ends the campaigns, and then runs the next step. */
	void stop(Runnable next) {
		this.process.run(() -> this.election.stop().thenRun(() -> {
			this.stopped = true;
			this.process.execute(next);
		}));
	}

	/** Checks the invariants at the end of a history. */
	void checkEnd() {
		if (this.process.isDead()) {
			return;
		}
		if (!this.stopped) {
			throw new Violation("E", this.process + " has not ended its campaigns");
		}
		this.roles.forEach(SimulatedRole::checkEnd);
	}

	private SimulatedRole role(String name) {
		return this.roles.stream().filter((role) -> role.name().equals(name)).findFirst().orElseThrow();
	}

}
