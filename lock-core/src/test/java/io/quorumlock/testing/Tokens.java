package io.quorumlock.testing;

import io.quorumlock.time.Ticker;

/**
 * Fencing tokens for tests that send operations to a real server themselves.
 */
public final class Tokens {

	private Tokens() {
	}

	/**
	 * Returns a token that fits the clock of a server on this machine.
	 * @return the time in microseconds
	 */
	public static long now() {
		// Holds at any speed: the time is only the value of a token.
		return Ticker.system().wallMicros();
	}

}
