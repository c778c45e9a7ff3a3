package io.quorumlock.quorum.link;

import java.util.List;

import io.quorumlock.node.Declaration;
import io.quorumlock.node.Operation;

/**
 * Decides what a link does when its node cannot keep up. The rules are overridable
 * methods of one class so that the simulation can break each rule and show that it is
 * needed.
 */
public class OverloadRules {

	/** How many operations may wait for a node before new calls are refused. */
	public static final int QUEUE_LIMIT = 100_000;

	/**
	 * Returns how urgent an operation is. Keeping the held locks comes before granting
	 * new locks. All operations of a held lease have the same priority as its release, so
	 * that they stay in order.
	 */
	Priority priority(Operation operation) {
		if (operation instanceof Operation.Acquire) {
			return Priority.ACQUIRE;
		}
		if (operation instanceof Operation.QueryOwner || operation instanceof Operation.QueryValue
				|| operation instanceof Operation.ListHeld) {
			return Priority.QUERY;
		}
		boolean concernsSession = operation instanceof Operation.Renew || operation instanceof Operation.Open
				|| operation instanceof Operation.Close || accompaniesRenewal(operation);
		return concernsSession ? Priority.SESSION : Priority.HELD_LEASE;
	}

	/**
	 * Returns how much of a node's capacity a batch takes. If the node does not answer,
	 * the operations of sessions take none. They are sent anyway, so they would pile up
	 * and keep a release waiting when the node is back.
	 */
	int roomFor(List<NodeRequest> batch, boolean nodeAnswers) {
		return nodeAnswers ? batch.size()
				: (int) batch.stream().filter((each) -> priority(each.operation()) != Priority.SESSION).count();
	}

	static boolean accompaniesRenewal(Operation operation) {
		return asksForStatus(operation) || operation instanceof Declaration;
	}

	static boolean asksForStatus(Operation operation) {
		return operation instanceof Operation.QueryStatus || operation instanceof Operation.Heartbeat;
	}

	/**
	 * Returns whether an operation is sent even to a node that seems to be down. Renewals
	 * are, because the session could expire before the breaker closes. Releases are,
	 * because other instances would otherwise have to wait for the lock.
	 */
	boolean passesBreaker(Operation operation) {
		return operation instanceof Operation.Renew || operation instanceof Operation.Release
				|| operation instanceof Operation.Close;
	}

	/**
	 * Returns since when a node has been silent. A node that still answers earlier
	 * requests is not silent, because the later request is only waiting in line.
	 */
	long silentSince(long sentAt, long lastAnswerAt) {
		return (lastAnswerAt - sentAt > 0) ? lastAnswerAt : sentAt;
	}

	/** Returns whether a node that has been silent for so long counts as down. */
	boolean isDown(long silentNanos, long storeTimeoutNanos) {
		return silentNanos >= storeTimeoutNanos;
	}

	/**
	 * Returns whether the newest acquire is sent first. If callers give up while they are
	 * first in line, the callers behind them have hardly any time left either. In the
	 * order of arrival, every grant would come too late and would have to be released
	 * again. See Maurer, "Fail at Scale" (ACM Queue, 2015), on adaptive LIFO.
	 */
	boolean servesNewestFirst(boolean oldestGaveUp) {
		return oldestGaveUp;
	}

	int queueLimit() {
		return QUEUE_LIMIT;
	}

	/** The kinds of operations, from the most urgent to the least. */
	enum Priority {

		/**
		 * Opens, renews or closes a session, or asks for the node's status or declares
		 * the servers in use. These operations are few, and they never wait.
		 */
		SESSION,

		/** Releases a lease, or does something else for a lease that is held. */
		HELD_LEASE,

		/** Asks for a grant. */
		ACQUIRE,

		/** Reads something. Queries get a share of the room beside the acquires. */
		QUERY

	}

}
