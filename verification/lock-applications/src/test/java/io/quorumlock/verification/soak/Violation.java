package io.quorumlock.verification.soak;

/**
 * A broken promise.
 *
 * @param time the time on the monotonic clock
 */
record Violation(long time, Kind kind, String description) {

	enum Kind {

		FAILED_CALL, FAILED_READ, FAILED_SAVE, FREE_LOCK_REFUSED, LOST_LOCK, LOST_ROLE, TWO_HOLDERS, FALLEN_TOKEN,
		STALE_READ, REPEATED_RUN, STANDSTILL, NOT_IN_SYNC

	}

}
