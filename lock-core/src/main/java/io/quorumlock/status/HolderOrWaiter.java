package io.quorumlock.status;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * An instance that holds a lock or waits for it, together with the fencing token that it
 * has or asks for. This class is internal.
 */
public record HolderOrWaiter(String instanceId, long token) {

	/**
	 * Returns the time at which the instance asked the store for the lock. A token is
	 * proposed as the instance's clock in microseconds, so the result is not exact if
	 * that clock was set back. Shortly after a roll call, it is too late by up to one
	 * restart guard.
	 */
	public Instant askedAt() {
		return Instant.EPOCH.plus(this.token, ChronoUnit.MICROS);
	}

}
