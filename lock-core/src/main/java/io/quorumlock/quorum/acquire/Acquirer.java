package io.quorumlock.quorum.acquire;

import java.util.function.Consumer;

import io.quorumlock.quorum.lease.QuorumLease;

/** Gets a lease from the nodes. */
@FunctionalInterface
public interface Acquirer {

	/**
	 * Starts to acquire a lease. Any thread may call this method.
	 * @param granted receives the lease, on the engine thread
	 * @param failed receives any other outcome, on the engine thread unless it has ended
	 * @param votingRounds receives the result of each voting round
	 * @return a task that cancels the acquisition from any thread
	 */
	Runnable acquire(QuorumRequest request, Consumer<QuorumLease> granted, Consumer<AcquireResult> failed,
			VotingRoundListener votingRounds);

}
