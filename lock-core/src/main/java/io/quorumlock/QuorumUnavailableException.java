package io.quorumlock;

import java.time.Duration;
import java.util.List;

/**
 * Thrown when the store cannot decide whether to grant a lock, because it is down, too
 * slow, unable to write, or quarantined after a restart. If the store consists of several
 * servers, fewer than a quorum (a majority) of them were available. The message names
 * each server and its problem. The exception also occurs if the lock engine of this
 * instance is blocked, or has stopped after an error.
 * <p>
 * The caller does not hold the lock, and it is unknown whether anybody else does. A
 * {@link Checkpoint} also throws this exception when it cannot be read or saved. In that
 * case, the caller keeps its lock.
 * <p>
 * To keep logs readable during an outage, only the first of consecutive failures to
 * acquire a lock has a stack trace.
 */
public final class QuorumUnavailableException extends LockException {

	private static final long serialVersionUID = 1L;

	private final int quorum;

	private final List<NodeVote> votes;

	/**
	 * Creates an exception for a lock that could not be acquired.
	 * @param lock the requested lock
	 * @param elapsed how long the caller waited
	 * @param quorum how many nodes had to grant the lock
	 * @param votes how each node answered in the last attempt
	 */
	public QuorumUnavailableException(LockName lock, Duration elapsed, int quorum, List<NodeVote> votes) {
		this(notAcquired(lock, elapsed, explain(quorum, votes, false)), lock, elapsed, quorum, votes);
	}

	private QuorumUnavailableException(String message, LockName lock, Duration elapsed, int quorum,
			List<NodeVote> votes) {
		super(message, lock, elapsed);
		this.quorum = quorum;
		this.votes = List.copyOf(votes);
	}

	/**
	 * Creates an exception with all that is known about a call. This method is internal
	 * and may change in any version.
	 * @param lock the requested lock
	 * @param elapsed how long the caller waited
	 * @param quorum how many nodes had to grant the lock
	 * @param votes how each node answered in the last attempt
	 * @param isRefusal whether the only node has refused the connection
	 * @return the exception
	 * @hidden
	 */
	public static QuorumUnavailableException ofCall(LockName lock, Duration elapsed, int quorum, List<NodeVote> votes,
			boolean isRefusal) {
		return new QuorumUnavailableException(notAcquired(lock, elapsed, explain(quorum, votes, isRefusal)), lock,
				elapsed, quorum, votes);
	}

	/**
	 * Creates an exception for a {@link Checkpoint} that could not be read or saved. This
	 * method is internal and may change in any version.
	 * @param lock the lock to which the checkpoint belongs
	 * @param elapsed how long the caller waited
	 * @param quorum how many nodes had to answer
	 * @param votes how each node answered
	 * @param isRefusal whether the only node has refused the connection
	 * @return the exception
	 * @hidden
	 */
	public static QuorumUnavailableException ofCheckpoint(LockName lock, Duration elapsed, int quorum,
			List<NodeVote> votes, boolean isRefusal) {
		return new QuorumUnavailableException(
				"A checkpoint of lock '" + lock + "' could not be read or saved within " + elapsed.toMillis()
						+ " ms, because " + explain(quorum, votes, isRefusal) + ". The lock is still held",
				lock, elapsed, quorum, votes);
	}

	/**
	 * Creates an exception for a request that the lock engine of this instance has not
	 * answered. This method is internal and may change in any version.
	 * @param lock the lock that the request concerns
	 * @param elapsed how long the caller waited
	 * @param quorum how many nodes had to answer
	 * @param reason what has happened, and what to do
	 * @param isAcquisition whether the caller has asked for the lock
	 * @return the exception, which has no votes
	 * @hidden
	 */
	public static QuorumUnavailableException ofEngine(LockName lock, Duration elapsed, int quorum, String reason,
			boolean isAcquisition) {
		return new QuorumUnavailableException(
				isAcquisition ? notAcquired(lock, elapsed, reason)
						: "The store has not been heard within " + elapsed.toMillis() + " ms, because " + reason,
				lock, elapsed, quorum, List.of());
	}

	private static String notAcquired(LockName lock, Duration elapsed, String reason) {
		return "Lock '" + lock + "' could not be acquired within " + elapsed.toMillis() + " ms, because " + reason
				+ ". The lock is not held";
	}

	/**
	 * Says why the store is unavailable, and what to do. Votes are mentioned only if the
	 * store has several servers.
	 */
	private static String explain(int quorum, List<NodeVote> votes, boolean isRefusal) {
		if (votes.size() == 1) {
			NodeVote only = votes.get(0);
			// A store that has refused the connection is running
			return "the store '" + only.node() + "' " + problem(only.vote())
					+ (only.detail().isEmpty() ? "" : ": " + only.detail()) + ". "
					+ remedy(isRefusal ? NodeVote.Vote.UNABLE : only.vote());
		}
		if (votes.stream().filter((each) -> each.vote() == NodeVote.Vote.GRANTED).count() >= quorum) {
			return "the votes came too late to be used: it needs " + quorum + " of " + votes.size()
					+ " votes in time, and got " + votes
					+ ". Check that the servers and the network are not slow, and that this instance was neither "
					+ "overloaded nor paused";
		}
		boolean quarantined = votes.stream().anyMatch((each) -> each.vote() == NodeVote.Vote.QUARANTINED);
		return "too few servers of the store are available: it needs " + quorum + " of " + votes.size()
				+ " votes, but got " + votes + ". Check the servers that did not vote"
				+ (quarantined ? ". " + remedy(NodeVote.Vote.QUARANTINED) : "");
	}

	private static String problem(NodeVote.Vote vote) {
		return switch (vote) {
			case QUARANTINED -> "is quarantined";
			case NOT_ASKED -> "is unavailable";
			case UNREACHABLE, PENDING -> "did not answer";
			case GRANTED -> "answered too late";
			case UNABLE, REFUSED, TAKEN -> "refused the request";
		};
	}

	private static String remedy(NodeVote.Vote vote) {
		return switch (vote) {
			case QUARANTINED -> "A quarantine lets earlier locks expire and ends by itself, so try again later. "
					+ "Never skip it in production, as two instances could then hold a lock. "
					+ "In tests, set lock.restart-guard=0";
			case NOT_ASKED, GRANTED ->
				"Check that the store is running, that this instance can connect to it, and that neither is overloaded";
			case UNREACHABLE, PENDING -> "The store may be down, cut off or overloaded, or in a database a table for "
					+ "locks may be locked. Look for a warning that says which, or else check the store";
			case UNABLE -> "Correct this problem, then try again";
			case REFUSED, TAKEN -> "Try again";
		};
	}

	/**
	 * Returns how many nodes (servers of the store) had to agree.
	 * @return the quorum, which is 1 for a single database or Redis
	 */
	public int getQuorum() {
		return this.quorum;
	}

	/**
	 * Returns how each node (each server of the store) answered in the last attempt.
	 * @return one vote for each node, or none if the lock engine of this instance has
	 * failed
	 */
	public List<NodeVote> getVotes() {
		return this.votes;
	}

}
