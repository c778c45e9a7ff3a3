package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.List;

import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;

/**
 * Checks the arguments of a request on the caller's thread, so that the caller gets the
 * exception.
 */
final class RequestValidator {

	private RequestValidator() {
	}

	static void requireChoice(LeaseRequest request, List<String> oneOf) {
		LockName lock = request.lock();
		LockName unused = LockName.of(lock.name(), oneOf);
		if (lock.keys().size() != 1 || request.access() != LockAccess.PLAIN) {
			throw new IllegalArgumentException("Lock '" + lock
					+ "' must have exactly one key and the access PLAIN to be acquired with an additional key");
		}
	}

	static Duration requireWait(Duration wait) {
		if (wait.isNegative() || wait.compareTo(LeaseRequest.MAX_DURATION) > 0) {
			throw new IllegalArgumentException("The wait time must be from zero to 365 days, but was " + wait);
		}
		return wait;
	}

}
