package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** The rules for where, when and how often the work of a job runs. */
final class ExecutionRules {

	/** Allows for the instances' clocks, and for timers that fire a little early. */
	private static final Duration TOLERANCE = Duration.ofMillis(200);

	/** Spring's own call counts for a rate or a delay if it is at most this early. */
	private static final Duration EARLY_CALL = Duration.ofSeconds(1);

	private final JobKind job;

	private final List<Execution> work;

	private final Chronicle chronicle;

	ExecutionRules(JobKind job, List<Execution> work, Chronicle chronicle) {
		this.job = job;
		this.work = work;
		this.chronicle = chronicle;
	}

	void check() {
		for (int i = 0; i < this.work.size(); i++) {
			Execution execution = this.work.get(i);
			requireSpringsThread(execution);
			if (this.job.timing() == JobKind.Timing.CRON) {
				requireScheduleInForce(execution, execution.dueAt());
				requireScheduleInForce(execution, execution.since());
			}
			if (!this.job.hasItems() || isItem(execution)) {
				this.work.subList(0, i).forEach((earlier) -> requireNoRepetition(earlier, execution));
			}
		}
	}

	private boolean isItem(Execution execution) {
		return this.job.steps().contains(execution.what());
	}

	private void requireSpringsThread(Execution execution) {
		Instant at = execution.startedAt();
		Violation.unless(isItem(execution) || execution.thread().equals(SimulatedApplication.SCHEDULER), at,
				"Thread: %s runs on '%s'", execution, execution.thread());
		Violation.unless(execution.isDecorated(), at, "Thread: %s runs without the TaskDecorator", execution);
		boolean isEarly = this.job.timing() != JobKind.Timing.CRON
				&& at.isBefore(execution.instance().startedAt().plus(JobKind.INITIAL_DELAY).minus(TOLERANCE));
		Violation.unless(!isEarly || this.chronicle.mayBeOperators(this.job, execution), at,
				"Early: %s does not wait for the initial delay", execution);
		Instant latest = at.plus(TOLERANCE)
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
				&& this.chronicle.runsAskedFor(this.job, time.minusSeconds(150), time.plus(TOLERANCE)) > 0;
		Violation.unless(wasDue || wasAskedFor, execution.startedAt(), "Past: %s, although nothing was due at %s",
				execution, time);
	}

	/**
	 * The schedule of a phase is in force from its start until it has ended, and an
	 * instance with another schedule has had time to tell the store.
	 */
	private boolean isInForce(Chronicle.Phase phase, Instant time) {
		if (time.isBefore(phase.from().minus(TOLERANCE))) {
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
		boolean excused = this.chronicle.isCutShort(earlier)
				|| this.chronicle.hasCrashed(earlier.dueAt().minus(EARLY_CALL), later.startedAt())
				|| (earlier.hasFailed() && this.chronicle.mayBeOperators(this.job, later));
		Violation.unless(excused, later.startedAt(), "Twice: %s follows %s", later, earlier);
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

		Duration period = this.chronicle.phasesBetween(earlier.dueAt(), later.startedAt())
			.map((phase) -> phase.version().period())
			.min(Comparator.naturalOrder())
			.orElse(Duration.ZERO)
			.minus(TOLERANCE);
		if (this.job.timing() == JobKind.Timing.DELAY && !this.job.hasItems()) {
			return later.startedAt().plus(EARLY_CALL).minus(period).isBefore(earlier.endedAt());
		}
		return Duration.between(earlier.dueAt(), later.dueAt()).abs().compareTo(period) < 0;
	}

}
