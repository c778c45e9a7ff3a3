package io.quorumlock.spring.leader;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.RoleStatus;
import io.quorumlock.spring.waits.ApplicationWait;
import io.quorumlock.spring.waits.StartupBlocker;

/** Finds out for what in the application the roles of this instance are waiting. */
public record RoleWaitFinder(LeaderElection election, RoleCampaigns campaigns) {

	/** Listeners that take less for each event are not what a role waits for. */
	private static final Duration SLOW_LISTENER = Duration.ofSeconds(1);

	public List<ApplicationWait> find(StartupBlocker startup) {
		List<ApplicationWait> waits = new ArrayList<>();
		new TreeSet<>(this.campaigns.awaitingReadiness()).forEach((role) -> waits.add(startup.waitOf(subject(role))));
		for (String role : new TreeSet<>(this.election.roles())) {
			RoleStatus status = this.election.leadership(role).status();
			if (status.listenersBusy().compareTo(SLOW_LISTENER) > 0) {
				waits.add(new ApplicationWait(subject(role), "a listener of its events",
						"Its state is " + status.state() + ". Let the listener return, and move long work to a method "
								+ "with @LeaderOnly(runOnGrant = true)"));
			}
			else if (status.inFlight() > 0 && !status.state().isLeading()) {
				waits.add(new ApplicationWait(subject(role), "the work of its last term to end",
						"Make that work shorter, or let it check Lease.current().isHeld()"));
			}
		}
		return waits;
	}

	private static String subject(String role) {
		return "Role '" + role + "'";
	}

}
