package io.quorumlock.election.term;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

import io.quorumlock.election.LeadershipState;
import io.quorumlock.election.Transition;

/**
 * The state of a campaign, and its latest transitions. Changed on the engine's thread,
 * read by any.
 */
public final class Transitions {

	private static final int KEPT = 20;

	private final Deque<Transition> recent = new ArrayDeque<>();

	private volatile List<Transition> published = List.of();

	private volatile LeadershipState state = LeadershipState.STANDBY;

	public LeadershipState state() {
		return this.state;
	}

	/** The latest transitions, the oldest first. */
	public List<Transition> recent() {
		return this.published;
	}

	/** Changes the state. The term is 0 if this instance has none. */
	public void to(LeadershipState next, long term, String reason, Instant at) {
		LeadershipState before = this.state;
		this.state = next;
		// The attempts of a follower would push out everything else
		if (term > 0 || (next != LeadershipState.ACQUIRING && before != LeadershipState.ACQUIRING)) {
			this.recent.add(new Transition(at, before, next, term, reason));
			if (this.recent.size() > KEPT) {
				this.recent.remove();
			}
			this.published = List.copyOf(this.recent);
		}
	}

}
