package io.quorumlock.election.term;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Work that a leader finishes before a planned step-down closes the gate, such as the
 * messages that it has fetched from a broker. Internal: may change in any version.
 */
@FunctionalInterface
public interface StepDownPreparation {

	/**
	 * Begins the preparation. This method runs on the engine's thread, at most once in a
	 * term, and must neither block nor throw.
	 * @param term the number of the term that is about to end
	 * @param drainTimeout the time for both the preparation and the rest of the step-down
	 * @return a future that completes when the gate may close
	 */
	CompletableFuture<Void> begin(long term, Duration drainTimeout);

}
