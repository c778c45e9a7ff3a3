package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

import io.quorumlock.LeaseRequest;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.quorum.acquire.AcquireResult;

/**
 * Lets a thread wait for a lock. The usual implementation blocks the thread. An
 * implementation for virtual time also has to advance the clocks, which stand still while
 * all threads wait.
 */
@FunctionalInterface
public interface Waiter {

	/**
	 * Starts an acquisition, and waits for its outcome on the calling thread. The calling
	 * thread must not be the engine thread.
	 * @throws QuorumUnavailableException if the engine does not answer in time
	 * @throws ExecutionException if the acquisition failed with an unexpected exception
	 */
	AcquireResult await(LeaseRequest request, Duration wait, Supplier<CompletableFuture<AcquireResult>> start)
			throws InterruptedException, ExecutionException;

}
