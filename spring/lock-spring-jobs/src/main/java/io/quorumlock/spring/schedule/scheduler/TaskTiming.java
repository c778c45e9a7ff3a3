package io.quorumlock.spring.schedule.scheduler;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;

import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

import org.springframework.scheduling.Trigger;

/**
 * When Spring runs a task.
 *
 * @param period the fixed rate or the fixed delay, or zero for the other kinds
 * @param notBefore the end of the task's initial delay, by the scheduler's clock
 * @param trigger the trigger, or {@code null} for the other kinds
 * @param clock the clock of the scheduler that runs the task
 */
public record TaskTiming(Kind kind, Duration period, Instant notBefore, @Nullable Trigger trigger, Clock clock) {

	/**
	 * Returns whether the scheduler's clock may show another instant than the system's.
	 */
	public boolean hasOwnClock() {
		return !Clock.system(this.clock.getZone()).equals(this.clock);
	}

	/** Returns the time on the scheduler's clock. */
	public Instant now(Ticker system) {
		return hasOwnClock() ? this.clock.instant() : system.now();
	}

	/** The kinds of schedules. A cron expression is a trigger. */
	public enum Kind {

		ONCE, TRIGGER, FIXED_RATE, FIXED_DELAY

	}

}
