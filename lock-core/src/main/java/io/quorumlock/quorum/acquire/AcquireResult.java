package io.quorumlock.quorum.acquire;

import java.time.Duration;
import java.util.List;

import io.quorumlock.Claim;
import io.quorumlock.Lease;
import io.quorumlock.NodeVote;
import org.jspecify.annotations.Nullable;

/** How an acquisition ended. */
public sealed interface AcquireResult {

	/** The lock is held. */
	record Acquired(Lease lease) implements AcquireResult {
	}

	/**
	 * Another holder has the lock.
	 *
	 * @param remaining how long until a quorum of nodes could grant it if the holder does
	 * not renew; zero if not known
	 * @param holder the holder that a quorum of nodes names, {@code null} if they do not
	 * agree on one
	 */
	record Contended(Duration elapsed, Duration remaining, @Nullable Claim holder) implements AcquireResult {
	}

	/** Too few nodes could vote, as the votes of the last round show. */
	record Unavailable(Duration elapsed, List<NodeVote> votes) implements AcquireResult {
	}

	/** The engine was closed. */
	record Closed() implements AcquireResult {
	}

}
