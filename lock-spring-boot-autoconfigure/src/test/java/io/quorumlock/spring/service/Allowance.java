package io.quorumlock.spring.service;

import java.time.Duration;

import io.quorumlock.spring.service.Plan.Step;

/**
 * By how much a history may turn out worse than on another version, either by chance or
 * as an accepted price of the roll call.
 *
 * @param outage the price of a loss of data that no roll call can shorten: under a lone
 * instance, before all instances have taken a new roll, or beside an older version
 * @param newcomer the price of a start beside an older version, or after all of two or
 * more instances were killed or paused
 * @param takeover the wait for a lease to expire, because the instance that a fault hits
 * may be the holder in only one of the runs
 * @param leases the leases that may be lost for one of these reasons
 */
record Allowance(Duration outage, Duration newcomer, Duration takeover, int leases) {

	static final Allowance NONE = new Allowance(Duration.ZERO, Duration.ZERO, Duration.ZERO, 0);

	private static final Duration ROLL_TIME = Duration.ofSeconds(30);

	/** Without announcements, a new roll reaches all instances within this time. */
	private static final long SETTLING_MILLIS = 10_000;

	/** An instance holds at most two common locks, the common role and its own role. */
	private static final int LEASES_PER_INSTANCE = 4;

	static Allowance of(Plan plan, boolean isMixed) {
		boolean hasOutage = false;
		boolean hasNewcomer = false;
		int running = 0;
		int hits = 0;
		int victims = 0;
		long settledIn = 0;
		for (Step step : plan.steps()) {
			switch (step.action()) {
				case START -> {
					hasNewcomer |= isMixed || (running == 0 && victims > 1);
					victims = 0;
					running++;
					settledIn = SETTLING_MILLIS;
				}
				case STOP -> {
					running--;
					settledIn = SETTLING_MILLIS;
				}
				case KILL -> {
					running--;
					victims++;
					hits++;
					settledIn = ROLL_TIME.toMillis();
				}
				case WAIT -> settledIn -= step.number();
				case MEASURE -> settledIn = 0;
				default -> {
					if (step.action().disturbsInstance()) {
						hits++;
						settledIn = Math.max(settledIn, SETTLING_MILLIS);
					}
					hasOutage |= step.action().mayLoseData() && (isMixed || running < 2 || settledIn > 0);
				}
			}
		}
		return new Allowance(hasOutage ? plan.restartGuard() : Duration.ZERO, hasNewcomer ? ROLL_TIME : Duration.ZERO,
				(hits > 0) ? plan.leaseTime() : Duration.ZERO,
				LEASES_PER_INSTANCE * (hits + (hasOutage ? running : 0)));
	}

}
