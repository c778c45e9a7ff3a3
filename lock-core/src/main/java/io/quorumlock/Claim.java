package io.quorumlock;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** An instance that holds a lock, or waits for it, under a fencing token. Internal. */
public record Claim(String instanceId, long token) {

	/**
	 * When the instance asked the nodes, by its own clock. Not exact if that was set
	 * back.
	 */
	public Instant askedAt() {
		return Instant.EPOCH.plus(this.token, ChronoUnit.MICROS);
	}

}
