package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

import io.quorumlock.spring.schedule.stored.HistoryEntry;

/** The rules for where, when and how often the work of a job runs. */
final class ExecutionRules {

	/** Allows for timers that fire a little early, and for the trips to the store. */
	private static final Duration TOLERANCE = Duration.ofMillis(160);

	/**
	 * jobs.adoc#when: a run at a rate or after a delay "may start up to a second early".
	 */
	private static final Duration EARLY_CALL = Duration.ofSeconds(1);

	private final JobKind job;

	private final List<Execution> work;

	private final Chronicle chronicle;

	/** jobs.adoc#when: "Each instance goes by its own clock". */
	private final Duration byClocks;

	ExecutionRules(JobKind job, List<Execution> work, Chronicle chronicle) {
		this.job = job;
		this.work = work;
		this.chronicle = chronicle;
		this.byClocks = TOLERANCE.plus(chronicle.skew.multipliedBy(2));
	}

	void check() {
		for (int i = 0; i < this.work.size(); i++) {
			Execution execution = this.work.get(i);
			requireSpringsThread(execution);
			requireReasonForLoss(execution);
			if (this.job.timing() == JobKind.Timing.CRON) {
				requireScheduleInForce(execution, execution.dueAt());
				requireScheduleInForce(execution, execution.since());
			}
			// jobs.adoc#items: "The library also calls the method outside of the
			// schedule"
			if (!this.job.hasItems() || isItem(execution)) {
				this.work.subList(0, i).forEach((earlier) -> requireNoRepetition(earlier, execution));
			}
		}
	}

	/** A lost lease excuses a repetition, so the loss itself needs a reason. */
	private void requireReasonForLoss(Execution execution) {
		if (execution.hasLostLease()) {
			Instance instance = execution.instance();
			Instant at = execution.leaseLostAt();
			Violation.unless(
					!instance.stoppingSince().isAfter(at) || !instance.endedAt().isAfter(at)
							|| this.chronicle.isTroubled(instance, at.minus(RandomHistory.LEASE_TIME), at),
					at, "Lease: %s loses its lease at %s, although its instance had a quorum", execution, at);
		}
	}

	private boolean isItem(Execution execution) {
		return this.job.steps().contains(execution.what());
	}

	private void requireSpringsThread(Execution execution) {
		Instant at = execution.startedAt();
		// jobs.adoc#items: "the items run in the background"
		Violation.unless(isItem(execution) || execution.thread().equals(SimulatedApplication.SCHEDULER), at,
				"Thread: %s runs on '%s'", execution, execution.thread());
		Violation.unless(execution.isDecorated(), at, "Thread: %s runs without the TaskDecorator", execution);
		boolean isEarly = this.job.timing() != JobKind.Timing.CRON
				&& at.isBefore(execution.instance().startedAt().plus(JobKind.INITIAL_DELAY).minus(TOLERANCE));
		Violation.unless(!isEarly || this.chronicle.mayBeOperators(this.job, execution), at,
				"Early: %s does not wait for the initial delay", execution);
		Instant latest = at.plus(this.byClocks)
			.plus((this.job.timing() == JobKind.Timing.CRON) ? Duration.ZERO : EARLY_CALL);
		Violation.unless(!execution.dueAt().isAfter(latest), at, "Early: %s is not due yet", execution);
	}

	/**
	 * A run stands only for times that an operator or the schedule of that time chose.
	 */
	private void requireScheduleInForce(Execution execution, Instant time) {
		boolean wasDue = this.chronicle.phases()
			.anyMatch((phase) -> phase.version().isDueAt(time) && isInForce(phase, time));
		boolean wasAskedFor = !this.chronicle.isScheduled(time)
				&& this.chronicle.runsAskedFor(this.job, time.minusSeconds(150), time.plus(this.byClocks)) > 0;
		Violation.unless(wasDue || wasAskedFor, execution.startedAt(), "Past: %s, although nothing was due at %s",
				execution, time);
	}

	/**
	 * The schedule of a phase is in force from its start until it has ended, and an
	 * instance with another schedule has had time to tell the store. jobs.adoc#changes:
	 * "During a rolling update, each instance follows its own schedule".
	 */
	private boolean isInForce(Chronicle.Phase phase, Instant time) {
		if (time.isBefore(phase.from().minus(this.byClocks))) {
			return false;
		}
		return !time.isAfter(phase.to()) || this.chronicle.phasesBetween(phase.to(), time)
			.filter((other) -> !other.version().cron().equals(phase.version().cron()))
			.noneMatch((other) -> this.chronicle.hadPeace(other, phase.to(), time, Chronicle.TIME_TO_POLL));
	}

	private void requireNoRepetition(Execution earlier, Execution later) {
		if (!earlier.what().equals(later.what()) || !isRepetition(earlier, later)) {
			return;
		}
		// jobs.adoc#data-loss: "a job or an item may run once more". jobs.adoc#retries: a
		// run by hand "repeats the scheduled time that failed"
		boolean excused = this.chronicle.isCutShort(earlier)
				|| this.chronicle.hasCrashed(earlier.dueAt().minus(EARLY_CALL).minus(this.chronicle.skew),
						later.startedAt())
				|| (earlier.hasFailed()
						&& (this.chronicle.mayBeOperators(this.job, later) || isRepeatCutShort(earlier, later)));
		Violation.unless(excused, later.startedAt(), "Twice: %s follows %s", later, earlier);
	}

	/**
	 * Returns whether an operator's repeat of a failed run was cut short. It stays due
	 * for as long as the job is paused.
	 */
	private boolean isRepeatCutShort(Execution failed, Execution later) {
		return this.chronicle.runsAskedFor(this.job, failed.startedAt(), later.startedAt()) > 0
				&& this.chronicle.entries(this.job)
					.stream()
					.anyMatch((entry) -> entry.outcome() == HistoryEntry.Outcome.CUT_SHORT
							&& entry.dueAt().equals(failed.dueAt()));
	}

	private boolean isRepetition(Execution earlier, Execution later) {
		if (earlier.dueAt().equals(later.dueAt())) {
			return true;
		}
		if (this.job.timing() == JobKind.Timing.CRON) {
			return this.chronicle.isScheduled(earlier.dueAt()) && later.covers(earlier.dueAt());
		}
		if (this.chronicle.mayBeOperators(this.job, earlier) || this.chronicle.mayBeOperators(this.job, later)) {
			return false;
		}
		// jobs.adoc#changes: "each instance follows its own schedule"
		Duration period = this.chronicle.phasesBetween(earlier.dueAt(), later.startedAt())
			.map((phase) -> phase.version().period())
			.min(Comparator.naturalOrder())
			.orElse(Duration.ZERO);
		if (this.job.timing() == JobKind.Timing.DELAY && !this.job.hasItems()) {
			return later.startedAt().plus(EARLY_CALL).plus(TOLERANCE).minus(period).isBefore(earlier.endedAt());
		}
		return Duration.between(earlier.dueAt(), later.dueAt()).abs().compareTo(period.minus(this.byClocks)) < 0;
	}

}
