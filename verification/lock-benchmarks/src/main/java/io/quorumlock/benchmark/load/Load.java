package io.quorumlock.benchmark.load;

import java.time.Duration;
import java.util.List;

/**
 * The threads of one contestant in one table, connected to their servers.
 *
 * @param callers one for each thread
 * @param pause how long each thread rests between two calls
 * @param connections closes what the callers use, and fails if their work was wrong
 */
public record Load(List<Caller> callers, Duration pause, Runnable connections) {

	/** The calls of one thread. */
	public interface Caller {

		/**
		 * Makes a call.
		 * @param number how many calls this caller has made before, in all rounds
		 * @return whether its duration counts for the percentiles
		 * @throws FailedCallException if the call has failed, and the round is to go on
		 */
		boolean call(long number) throws InterruptedException;

	}

	/** A failure that a round counts. Any other exception ends the measurement. */
	public static final class FailedCallException extends RuntimeException {

		/** Wraps the exception of a library. */
		public FailedCallException(Throwable cause) {
			super(cause);
		}

	}

}
