package io.quorumlock.quorum.engine;

import java.time.Duration;

import io.quorumlock.LeaseRequest;

/**
 * Checks the arguments of a request on the caller's thread, so that the caller gets the
 * exception.
 */
final class RequestValidator {

	private RequestValidator() {
	}

	static Duration requireWait(Duration wait) {
		if (wait.isNegative() || wait.compareTo(LeaseRequest.MAX_DURATION) > 0) {
			throw new IllegalArgumentException("The wait time must be from zero to 365 days, but was " + wait);
		}
		return wait;
	}

}
