package io.quorumlock.spring.service;

import java.time.Duration;

import io.quorumlock.spring.service.Plan.Step;

/**
 * By how much a history may turn out worse than on another version, either by chance or
 * as an accepted price of the roll call.
 *
 * @param outage the price of a loss of data that no roll call can shorten: under a lone
 * instance, before all instances have taken a new view, or beside an older version. Each
 * such loss begins the quarantine again
 * @param newcomer the price of a start beside an older version, or after all of two or
 * more instances were killed or paused
 * @param takeover the wait for a lease to expire, because the instance that a fault hits
 * may be the holder in only one of the runs
 * @param leases the leases that may be lost for one of these reasons
 */
record Allowance(Duration outage, Duration newcomer, Duration takeover, int leases) {

	static final Allowance NONE = new Allowance(Duration.ZERO, Duration.ZERO, Duration.ZERO, 0);

	private static final Duration VIEW_TIME = Duration.ofSeconds(30);

	/** Without announcements, a new view reaches all instances within this time. */
	private static final long SETTLING_MILLIS = 10_000;

	/** After a loss, the roll call and the taking of a new view end within this time. */
	private static final long ROLL_CALL_MILLIS = 4000;

	/** A quarantine after a failover by Sentinel also waits for the demotion. */
	private static final long DEMOTION_MILLIS = 15_000;

	/** An instance holds at most two common locks, the common role and its own role. */
	private static final int LEASES_PER_INSTANCE = 4;

	static Allowance of(Plan plan, boolean isMixed) {
		Outages outages = new Outages();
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
					settledIn = VIEW_TIME.toMillis();
				}
				case WAIT -> {
					settledIn -= step.number();
					outages.pass(step.number());
				}
				case MEASURE -> settledIn = 0;
				default -> {
					if (step.action().disturbsInstance()) {
						hits++;
						settledIn = Math.max(settledIn, SETTLING_MILLIS);
					}
					if (step.action().mayLoseData()) {
						boolean hasSentinel = plan.store() == StoreKind.SENTINEL && step.action() == Action.FAILOVER;
						outages.lose(isMixed || running < 2 || settledIn > 0,
								plan.restartGuard().toMillis() + (hasSentinel ? DEMOTION_MILLIS : 0));
					}
					else if (step.action() == Action.HEAL) {
						outages.heal();
					}
				}
			}
		}
		return new Allowance(Duration.ofMillis(outages.totalMillis), hasNewcomer ? VIEW_TIME : Duration.ZERO,
				(hits > 0) ? plan.leaseTime() : Duration.ZERO,
				LEASES_PER_INSTANCE * (hits + ((outages.totalMillis > 0) ? running : 0)));
	}

	/** Adds up the quarantines that no roll call can end, in the time of the plan. */
	private static final class Outages {

		private long totalMillis;

		/** What is left of the latest such quarantine. */
		private long leftMillis;

		/**
		 * For how long after the store has come back the instances may have no good view.
		 */
		private long afterLossMillis;

		private long withoutViewMillis;

		void lose(boolean hasNoView, long quarantineMillis) {
			this.afterLossMillis = ROLL_CALL_MILLIS;
			if (hasNoView || this.withoutViewMillis > 0) {
				this.totalMillis += Math.max(0, quarantineMillis - this.leftMillis);
				this.leftMillis = Math.max(this.leftMillis, quarantineMillis);
				this.afterLossMillis += this.leftMillis;
			}
			this.withoutViewMillis = this.afterLossMillis;
		}

		void heal() {
			this.withoutViewMillis = Math.max(this.withoutViewMillis, this.afterLossMillis);
			this.afterLossMillis = 0;
		}

		void pass(long millis) {
			this.leftMillis = Math.max(0, this.leftMillis - millis);
			this.withoutViewMillis -= millis;
		}

	}

}
