package io.quorumlock.spring.schedule.tap;

import java.time.Duration;
import java.time.Instant;

/**
 * When Spring runs a task.
 *
 * @param period the fixed rate or the fixed delay, or zero for the other kinds
 * @param notBefore the end of the task's initial delay
 */
public record TaskTiming(Kind kind, Duration period, Instant notBefore) {

	/** The kinds of schedules. A cron expression is a trigger. */
	public enum Kind {

		ONCE, TRIGGER, FIXED_RATE, FIXED_DELAY

	}

}
