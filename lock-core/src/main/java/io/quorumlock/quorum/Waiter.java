package io.quorumlock.quorum;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

import io.quorumlock.LockName;
import io.quorumlock.quorum.acquire.AcquireResult;

/**
 * Lets a thread wait for a lock. It blocks, unless the clocks are virtual and stand still
 * while all threads wait.
 */
@FunctionalInterface
public interface Waiter {

	/**
	 * Starts an acquisition, and waits for its end on the calling thread, which must not
	 * be the engine's.
	 * @throws ExecutionException if the acquisition failed by a mistake
	 */
	AcquireResult await(LockName lock, Duration wait, Supplier<CompletableFuture<AcquireResult>> start)
			throws InterruptedException, ExecutionException;

}
