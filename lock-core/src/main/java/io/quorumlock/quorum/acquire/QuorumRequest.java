package io.quorumlock.quorum.acquire;

import java.time.Duration;
import java.util.List;

import io.quorumlock.LockName;

/**
 * A request for a lease of a quorum of nodes.
 *
 * @param leaseTime how long a grant lasts unless renewed
 * @param waitTime how long to keep trying while the lock is contended or too few nodes
 * vote
 * @param above the highest token that was seen for the lock, 0 if none
 * @param tokens how many tokens to reserve for holders that follow each other
 * @param waiting how to wait if the lock is taken
 * @param oneOf further keys, of which the lease has to include any one; usually empty
 */
public record QuorumRequest(LockName lock, Duration leaseTime, Duration waitTime, long above, int tokens,
		Waiting waiting, List<String> oneOf) {

	/** How often a polling caller asks again before its pauses grow: for about 2 s. */
	private static final int SHORT_PAUSES = 32;

	/** Creates a request. Without a wait time, the caller does not enter the queues. */
	public QuorumRequest {
		waiting = waitTime.isZero() ? Waiting.UNQUEUED : waiting;
	}

	/** Creates a request whose pauses grow from the start. */
	public QuorumRequest(LockName lock, Duration leaseTime, Duration waitTime, long above, int tokens, boolean queued) {
		this(lock, leaseTime, waitTime, above, tokens, queued ? Waiting.QUEUED : Waiting.UNQUEUED, List.of());
	}

	/** Whether to wait in the queues of the nodes. */
	boolean queued() {
		return this.waiting != Waiting.UNQUEUED;
	}

	/** The step of the backoff for the first, second, … pause in the queues. */
	int backoffStep(int pause) {
		return (this.waiting == Waiting.POLLING) ? Math.max(1, pause - SHORT_PAUSES) : pause;
	}

	/** The same request for several keys, without waiting in the queues of the nodes. */
	QuorumRequest unqueued(LockName keys) {
		return new QuorumRequest(keys, this.leaseTime, this.waitTime, this.above, this.tokens, false);
	}

	/**
	 * The same request for another lock, which is waited for in the queues of the nodes.
	 */
	QuorumRequest forKey(LockName key, Duration left, long seen) {
		return new QuorumRequest(key, this.leaseTime, left, seen, 1, true);
	}

	/** How a request waits for a lock that is taken. */
	public enum Waiting {

		/** It repeats its attempt after pauses. */
		UNQUEUED,

		/** It waits in the queues of the nodes. */
		QUEUED,

		/** It waits in the queues, and expects its turn soon, but no message about it. */
		POLLING

	}

}
