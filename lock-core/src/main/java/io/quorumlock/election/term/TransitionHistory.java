package io.quorumlock.election.term;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.election.LeadershipState;
import io.quorumlock.election.Transition;

/**
 * The current state of a campaign, and its most recent changes. The state changes on the
 * engine's thread. Any thread may read it.
 */
public final class TransitionHistory {

	private static final int KEPT = 20;

	private volatile List<Transition> recent = List.of();

	private volatile LeadershipState state = LeadershipState.STANDBY;

	public LeadershipState state() {
		return this.state;
	}

	/** Returns the most recent changes, the oldest first. */
	public List<Transition> recent() {
		return this.recent;
	}

	/** Changes the state. The term is 0 if this instance has none. */
	public void to(LeadershipState next, long term, String reason, Instant at) {
		LeadershipState before = this.state;
		this.state = next;
		// A follower's attempts are not recorded, as they would displace all other
		// entries
		if (term > 0 || (next != LeadershipState.ACQUIRING && before != LeadershipState.ACQUIRING)) {
			List<Transition> all = new ArrayList<>(this.recent);
			all.add(new Transition(at, before, next, term, reason));
			this.recent = List.copyOf(all.subList(Math.max(0, all.size() - KEPT), all.size()));
		}
	}

}
