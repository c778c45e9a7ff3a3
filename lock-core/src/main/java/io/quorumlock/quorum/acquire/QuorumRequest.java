package io.quorumlock.quorum.acquire;

import java.time.Duration;

import io.quorumlock.LockName;

/**
 * A request to the nodes for a lease.
 *
 * @param lock the lock to acquire
 * @param leaseTime how long a grant lasts unless it is renewed
 * @param waitTime how long to keep trying while the lock is taken or too few nodes vote
 * @param above the highest token that was seen for the lock, or 0 if none was seen
 * @param tokens how many tokens to reserve for callers that hold the lease in turn
 * @param waiting how to wait if the lock is taken
 * @param strategy creates the acquisition that serves the request
 */
public record QuorumRequest(LockName lock, Duration leaseTime, Duration waitTime, long above, int tokens,
		Waiting waiting, AcquisitionStrategy strategy) {

	/** How many short pauses a polling request makes, which take about two seconds. */
	private static final int SHORT_PAUSES = 32;

	/** Creates a request. A request without a wait time never enters the queues. */
	public QuorumRequest {
		waiting = waitTime.isZero() ? Waiting.UNQUEUED : waiting;
	}

	/** Creates a request for exactly its lock, which does not poll. */
	public QuorumRequest(LockName lock, Duration leaseTime, Duration waitTime, long above, int tokens, boolean queued) {
		this(lock, leaseTime, waitTime, above, tokens, queued ? Waiting.QUEUED : Waiting.UNQUEUED,
				AcquisitionStrategy.EXACT);
	}

	/** Returns whether the request waits in the queues of the nodes. */
	boolean queued() {
		return this.waiting != Waiting.UNQUEUED;
	}

	/** Returns the backoff step for a pause in the queues. Pauses count from 1. */
	int backoffStep(int pause) {
		return (this.waiting == Waiting.POLLING) ? Math.max(1, pause - SHORT_PAUSES) : pause;
	}

	/** Returns a copy for a lock with several keys, which does not enter the queues. */
	QuorumRequest unqueued(LockName keys) {
		return new QuorumRequest(keys, this.leaseTime, this.waitTime, this.above, this.tokens, false);
	}

	/** Returns a copy for a single key, which waits in the queues of the nodes. */
	QuorumRequest forKey(LockName key, Duration left, long seen) {
		return new QuorumRequest(key, this.leaseTime, left, seen, 1, true);
	}

	/** How a request waits for a lock that is taken. */
	public enum Waiting {

		/** The request repeats its attempt after pauses. */
		UNQUEUED,

		/** The request waits in the queues of the nodes. */
		QUEUED,

		/**
		 * The request waits in the queues, but asks often because it expects its turn
		 * soon and messages do not arrive.
		 */
		POLLING

	}

}
