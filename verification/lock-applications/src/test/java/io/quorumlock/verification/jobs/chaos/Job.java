package io.quorumlock.verification.jobs.chaos;

import java.time.Duration;

/**
 * A scheduled method of each {@link Pod}.
 */
enum Job {

	/** Runs under a lock. */
	LOCKED_EVERY_SECOND(Duration.ofSeconds(1)),

	/** Runs under a lock. */
	LOCKED_EVERY_FIVE_SECONDS(Duration.ofSeconds(5)),

	/** Runs on the leader. */
	LED_EVERY_SECOND(Duration.ofSeconds(1));

	private final long period;

	Job(Duration period) {
		this.period = period.toMillis();
	}

	/** The time from one tick to the next, in milliseconds. */
	long period() {
		return this.period;
	}

}
