package io.quorumlock.verification.histories;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * By how much a history may turn out worse than on another version, either by chance or
 * as an accepted price of the roll call. It never excuses a violation of {@link Safety}.
 *
 * @param outage the price of a loss of data that no roll call can shorten: under a lone
 * instance, before all instances have taken a new view, or beside an older version. Each
 * such loss begins the quarantine again
 * @param newcomer the price of a start beside an older version, or after all of two or
 * more instances were killed or paused
 * @param takeover the wait for a lease to expire, because the instance that a fault hits
 * may be the holder in only one of the runs
 * @param leases the leases that may be lost for one of these reasons
 * @param headStarts the times after a failover by Sentinel in which an older version may
 * be served alone, because it does not wait for the demotion of the former primary
 */
record Allowance(Duration outage, Duration newcomer, Duration takeover, int leases, List<Period> headStarts) {

	static final Allowance NONE = new Allowance(Duration.ZERO, Duration.ZERO, Duration.ZERO, 0, List.of());

	private static final Duration VIEW_TIME = Duration.ofSeconds(30);

	/** Without announcements, a new view reaches all instances within this time. */
	private static final long SETTLING = Duration.ofSeconds(10).toNanos();

	/** After a loss, the roll call and the taking of a new view end within this time. */
	private static final long ROLL_CALL = Duration.ofSeconds(4).toNanos();

	/** A quarantine after a failover by Sentinel also waits for the demotion. */
	private static final long DEMOTION = Duration.ofSeconds(15).toNanos();

	/** An instance holds at most two common locks, the common role and its own role. */
	private static final int LEASES_PER_INSTANCE = 4;

	/**
	 * Returns the allowance for a run.
	 * @param plan the plan of the run
	 * @param steps its steps with their real times
	 * @param isMixed whether a version with another roll call ran beside the present one
	 */
	static Allowance of(Plan plan, List<TimedStep> steps, boolean isMixed) {
		Outages outages = new Outages();
		List<Period> headStarts = new ArrayList<>();
		boolean hasNewcomer = false;
		int running = 0;
		int hits = 0;
		int victims = 0;
		long settledAt = Long.MIN_VALUE;
		for (TimedStep step : steps) {
			Action action = step.action();
			switch (action) {
				case START -> {
					hasNewcomer |= isMixed || (running == 0 && victims > 1);
					victims = 0;
					running++;
					settledAt = step.ended() + SETTLING;
				}
				case STOP -> {
					running--;
					settledAt = step.ended() + SETTLING;
				}
				case KILL -> {
					running--;
					victims++;
					hits++;
					settledAt = step.ended() + VIEW_TIME.toNanos();
				}
				case MEASURE -> settledAt = Long.MIN_VALUE;
				case HEAL -> outages.heal(step);
				default -> {
					if (action.disturbsInstance()) {
						hits++;
						settledAt = Math.max(settledAt, step.ended() + SETTLING);
					}
					if (action.mayLoseData()) {
						boolean awaitsDemotion = plan.store() == StoreKind.SENTINEL && action == Action.FAILOVER;
						long quarantine = plan.restartGuard().toNanos() + (awaitsDemotion ? DEMOTION : 0);
						outages.lose(step, isMixed || running < 2 || step.began() < settledAt, quarantine);
						if (isMixed && awaitsDemotion) {
							headStarts.add(new Period(step.began(), step.ended() + quarantine));
						}
					}
				}
			}
		}
		return new Allowance(Duration.ofNanos(outages.total), hasNewcomer ? VIEW_TIME : Duration.ZERO,
				(hits > 0) ? plan.leaseTime() : Duration.ZERO,
				LEASES_PER_INSTANCE * (hits + ((outages.total > 0) ? running : 0)), headStarts);
	}

	/** Returns whether all instances had the same chance of a lock at a time. */
	boolean isFairAt(long time) {
		return this.headStarts.stream().noneMatch((period) -> period.from() <= time && time <= period.until());
	}

	/**
	 * A period on the clock of the events.
	 *
	 * @param from its beginning
	 * @param until its end
	 */
	record Period(long from, long until) {
	}

	/**
	 * Adds up the quarantines that no roll call can end. A quarantine begins when the
	 * store is back. The time for which the store is down counts only if it prolongs an
	 * earlier quarantine, because the other version is down for a single fault too.
	 */
	private static final class Outages {

		private long total;

		private long quarantinedUntil = Long.MIN_VALUE;

		/** Until this time, the instances may have no good view. */
		private long withoutViewUntil = Long.MIN_VALUE;

		/** How long that lasts after the faults that are not healed yet. */
		private long withoutViewAfterHeal;

		/** The quarantine that begins when a killed server is back, or zero. */
		private long quarantineAfterHeal;

		private boolean prolongsQuarantine;

		void lose(TimedStep fault, boolean hasNoView, long quarantine) {
			this.withoutViewAfterHeal = ROLL_CALL;
			if (hasNoView || fault.began() < this.withoutViewUntil) {
				this.prolongsQuarantine = fault.began() < this.quarantinedUntil;
				quarantineFrom(fault.ended(), quarantine);
				this.quarantineAfterHeal = fault.action().stopsServer() ? quarantine : 0;
				this.withoutViewAfterHeal += this.quarantinedUntil - fault.ended();
			}
			this.withoutViewUntil = fault.ended() + this.withoutViewAfterHeal;
		}

		void heal(TimedStep heal) {
			if (this.quarantineAfterHeal > 0 && this.prolongsQuarantine) {
				quarantineFrom(heal.ended(), this.quarantineAfterHeal);
			}
			else if (this.quarantineAfterHeal > 0) {
				this.quarantinedUntil = heal.ended() + this.quarantineAfterHeal;
			}
			if (this.withoutViewAfterHeal > 0) {
				this.withoutViewUntil = heal.ended() + this.withoutViewAfterHeal;
			}
			this.quarantineAfterHeal = 0;
			this.withoutViewAfterHeal = 0;
		}

		private void quarantineFrom(long time, long quarantine) {
			long until = Math.max(this.quarantinedUntil, time + quarantine);
			this.total += until - (this.prolongsQuarantine ? this.quarantinedUntil : time);
			this.quarantinedUntil = until;
		}

	}

}
