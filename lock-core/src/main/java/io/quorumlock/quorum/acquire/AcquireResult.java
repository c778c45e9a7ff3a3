package io.quorumlock.quorum.acquire;

import java.time.Duration;
import java.util.List;

import io.quorumlock.LockName;
import io.quorumlock.NodeVote;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.status.HolderOrWaiter;
import org.jspecify.annotations.Nullable;

/** The outcome of an acquisition. */
public sealed interface AcquireResult {

	/** The lock is held. */
	record Acquired(CallerLease lease) implements AcquireResult {
	}

	/**
	 * Another holder has the lock.
	 *
	 * @param elapsed how long the caller waited
	 * @param remaining the time until a quorum could grant the lock if the holder does
	 * not renew it, or zero if that is not known
	 * @param holder the holder that a quorum of nodes names, or {@code null} if the nodes
	 * do not agree on a holder
	 * @param explanation a sentence that says what keeps the caller from a read-write
	 * lock, or {@code null} for any other lock
	 */
	record Contended(Duration elapsed, Duration remaining, @Nullable HolderOrWaiter holder,
			@Nullable String explanation) implements AcquireResult {

		public Contended(Duration elapsed, Duration remaining, @Nullable HolderOrWaiter holder) {
			this(elapsed, remaining, holder, null);
		}

	}

	/**
	 * Too few nodes could vote.
	 *
	 * @param votes the votes of the last voting round
	 * @param isRefusal whether the server has refused the connection, which only matters
	 * for a store with one node
	 */
	record Unavailable(Duration elapsed, List<NodeVote> votes, boolean isRefusal) implements AcquireResult {

		public Unavailable(Duration elapsed, List<NodeVote> votes) {
			this(elapsed, votes, false);
		}

		/** Returns the same outcome for a caller that has waited for another time. */
		public Unavailable after(Duration waited) {
			return new Unavailable(waited, this.votes, this.isRefusal);
		}

		/** Returns the exception that the caller gets. */
		public QuorumUnavailableException toException(LockName lock, int quorum) {
			return QuorumUnavailableException.ofCall(lock, this.elapsed, quorum, this.votes, this.isRefusal);
		}

	}

	/** The engine was closed. */
	record Closed() implements AcquireResult {
	}

}
