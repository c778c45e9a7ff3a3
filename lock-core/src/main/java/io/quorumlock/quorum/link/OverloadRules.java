package io.quorumlock.quorum.link;

import io.quorumlock.node.Operation;

/**
 * Decides what a link does when its node cannot keep up. The rules stand in one class so
 * that the simulation can leave out each of them, and show that it is needed.
 */
public class OverloadRules {

	/** How many operations may wait for a node before new calls are refused. */
	public static final int QUEUE_LIMIT = 100_000;

	/**
	 * Returns how urgent an operation is. Keeping the locks that are held comes before
	 * granting new ones. All operations of a held lease have the same priority as its
	 * release, so that they stay in order.
	 */
	Priority priority(Operation operation) {
		if (operation instanceof Operation.Acquire) {
			return Priority.ACQUIRE;
		}
		if (operation instanceof Operation.QueryOwner || operation instanceof Operation.QueryText
				|| operation instanceof Operation.ListHeld) {
			return Priority.QUERY;
		}
		boolean concernsSession = operation instanceof Operation.Renew || operation instanceof Operation.Open
				|| operation instanceof Operation.Close || operation instanceof Operation.QueryStatus;
		return concernsSession ? Priority.SESSION : Priority.HELD_LEASE;
	}

	/**
	 * Returns whether an operation is sent even to a node that seems to be down. A
	 * session could end before the breaker lets a renewal through, and a release that is
	 * held back keeps the lock from other instances.
	 */
	boolean passesBreaker(Operation operation) {
		return operation instanceof Operation.Renew || operation instanceof Operation.Release
				|| operation instanceof Operation.Close;
	}

	/**
	 * Returns since when a node has been silent. As long as it answers earlier requests,
	 * a request waits in line, which is not the fault of the node.
	 */
	long silentSince(long sentAt, long lastAnswerAt) {
		return (lastAnswerAt - sentAt > 0) ? lastAnswerAt : sentAt;
	}

	/** Returns whether a node that has been silent for so long counts as down. */
	boolean isDown(long silentNanos, long patienceNanos) {
		return silentNanos >= patienceNanos;
	}

	/**
	 * Returns whether the newest acquire is sent first. If callers give up while they are
	 * first in line, those behind them have hardly any time left either. Sent in order,
	 * every grant would arrive too late, and would only have to be released again. See
	 * Maurer, "Fail at Scale" (ACM Queue, 2015), on adaptive LIFO.
	 */
	boolean servesNewestFirst(boolean oldestGaveUp) {
		return oldestGaveUp;
	}

	int queueLimit() {
		return QUEUE_LIMIT;
	}

	/** The kinds of operations, from the most urgent to the least. */
	enum Priority {

		/** Opens, renews or closes a session. These are few, and never wait. */
		SESSION,

		/** Releases a lease, or does something else for a lease that is held. */
		HELD_LEASE,

		/** Asks for a grant. */
		ACQUIRE,

		/** Reads something. Queries get a share of the room beside the acquires. */
		QUERY

	}

}
