package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;

import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobStatus;

/**
 * The rules that compare what an operator sees with the work that has really run. Among
 * them is I14: what was not handled is never recorded as a success.
 */
final class HistoryRules {

	/** The last part of a history, by when the jobs must have recovered. */
	private static final Duration RECOVERED = Duration.ofSeconds(70);

	/** The last part of a history, whose work the operator has no time to see. */
	private static final Duration TIME_TO_SHOW = Duration.ofSeconds(25);

	/** operations.adoc#job-states: "more than 10 seconds ago". */
	private static final Duration OVERDUE = Duration.ofSeconds(12);

	private final JobKind job;

	private final List<Execution> work;

	/** The runs, or for a job with items the calls of its method. */
	private final List<Execution> runs;

	private final Chronicle chronicle;

	private final List<HistoryEntry> entries;

	private final Instant end;

	/** jobs.adoc#when: "Each instance goes by its own clock". */
	private final Duration skew;

	HistoryRules(JobKind job, List<Execution> work, Chronicle chronicle, Instant end) {
		this.job = job;
		this.work = work;
		this.runs = work.stream().filter((execution) -> execution.what().equals(job.job())).toList();
		this.chronicle = chronicle;
		this.entries = chronicle.entries(job);
		this.end = end;
		this.skew = chronicle.skew.plusMillis(5);
	}

	void check() {
		Set<HistoryEntry> checked = new HashSet<>();
		this.chronicle.sightings(this.job).forEach((sighting) -> {
			sighting.status()
				.runs()
				.stream()
				.filter(checked::add)
				.forEach((run) -> requireTrue(run, sighting.status().runs(), sighting.at()));
			requireOverdueIfLate(sighting);
		});
		this.work.forEach(this::requireShown);
		if (this.job.timing() == JobKind.Timing.CRON) {
			requireNoGaps();
		}
		requireRecovery();
	}

	private void requireTrue(HistoryEntry entry, List<HistoryEntry> history, Instant seenAt) {
		String shown = this.job.job() + " for " + Deployment.time(entry.dueAt()) + " is shown as " + entry.outcome();
		List<Execution> ended = this.work.stream().filter((each) -> !each.endedAt().isAfter(seenAt)).toList();
		Predicate<Execution> own = (each) -> each.dueAt().equals(entry.dueAt())
				&& (this.job.hasItems() || each.instance().name().equals(entry.instance()));
		switch (entry.outcome()) {
			case SUCCEEDED -> {
				Violation.unless(
						ended.stream()
							.anyMatch(own.and(Execution::hasSucceeded)
								.and((each) -> each.what().equals(this.job.lastOfCall()))),
						seenAt, "I14: %s, but no call of the method has succeeded", shown);
				this.job.steps()
					.forEach((step) -> Violation.unless(hasSucceeded(step, entry.dueAt(), ended), seenAt,
							"I14: %s, but %s has not succeeded", shown, step));
			}
			case FAILED -> Violation.unless(
					ended.stream()
						.filter(own.or((each) -> this.job.hasItems() && each.dueAt().isAfter(entry.dueAt())))
						.anyMatch((each) -> !each.hasSucceeded() || each.hasLostLease()),
					seenAt, "Untrue: %s (%s), but nothing has failed", shown, entry.error());
			case CUT_SHORT -> Violation.unless(
					this.chronicle.isAnyDisturbed(entry.startedAt().minusSeconds(1).minus(this.skew), seenAt)
							|| isOvertaken(entry, history, seenAt),
					seenAt, "Untrue: %s, but no instance was disturbed", shown);
			case SKIPPED -> {
				boolean hasRun = ended.stream()
					.anyMatch((each) -> each.dueAt().equals(entry.dueAt()) && !this.chronicle.isCutShort(each)
							&& !this.chronicle.hasCrashed(each.startedAt(), seenAt));
				boolean hasEntry = history.stream()
					.anyMatch((other) -> !other.equals(entry) && other.dueAt().equals(entry.dueAt()));
				Violation.unless(!this.job.catchesUp() && !hasRun && !hasEntry, seenAt,
						"Untrue: %s, but it has run or should be caught up", shown);
			}
			case ENDED -> Violation.unless(ended.stream().anyMatch(own), seenAt,
					"Untrue: %s, but no call of the method has ended", shown);
			case RUNNING -> {
				// requireRecovery checks that this outcome does not stay
			}
		}
	}

	/**
	 * Returns whether a later round has ended while a call of this round goes on.
	 * operations.adoc#job-states: "A round also has this outcome while it is still open
	 * after a later round has ended".
	 */
	private boolean isOvertaken(HistoryEntry round, List<HistoryEntry> history, Instant seenAt) {
		return this.job.hasItems()
				&& history.stream()
					.anyMatch((later) -> later.startedAt().isAfter(round.startedAt()) && later.duration() != null)
				&& this.runs.stream()
					.anyMatch((call) -> call.dueAt().equals(round.dueAt()) && call.endedAt().isAfter(seenAt));
	}

	/**
	 * An item that was late may have run for a later round, but not to hide a failure.
	 * jobs.adoc#items: "its run for the later round counts for both".
	 */
	private boolean hasSucceeded(String step, Instant round, List<Execution> ended) {
		List<Execution> candidates = ended.stream()
			.filter((each) -> each.what().equals(step) && !each.dueAt().isBefore(round))
			.toList();
		List<Execution> own = candidates.stream().filter((each) -> each.dueAt().equals(round)).toList();
		boolean hasFailed = own.stream()
			.anyMatch((each) -> each.hasFailed() && !this.chronicle.isCutShort(each)
					&& !this.chronicle.hasCrashed(each.startedAt(), this.end));
		return (hasFailed ? own : candidates).stream().anyMatch(Execution::hasSucceeded);
	}

	/** Finished work appears in the history, and a failure appears as one. */
	private void requireShown(Execution execution) {
		if (this.chronicle.isCutShort(execution) || execution.endedAt().isAfter(this.end.minus(TIME_TO_SHOW))
				|| !isObserved(execution)) {
			return;
		}
		List<HistoryEntry.Outcome> shown = this.entries.stream()
			.filter((entry) -> entry.dueAt().equals(execution.dueAt()))
			.map(HistoryEntry::outcome)
			.toList();
		boolean isShown = this.job.hasItems() ? isShownInRound(execution, shown)
				: shown.contains(execution.hasFailed() ? HistoryEntry.Outcome.FAILED : HistoryEntry.Outcome.SUCCEEDED)
						|| isRetried(execution);
		Violation.unless(isShown, execution.endedAt(), "Hidden: %s has %s, but is shown as %s", execution,
				execution.end(), shown);
		if (this.job.hasItems() && execution.hasSucceeded() && execution.what().equals(this.job.lastOfCall())) {
			requireAllItems(execution, shown);
		}
	}

	private boolean isShownInRound(Execution execution, List<HistoryEntry.Outcome> shown) {
		if (execution.hasFailed() && this.job.steps().contains(execution.what()) && !isRetried(execution)) {
			return shown.contains(HistoryEntry.Outcome.FAILED) || shown.contains(HistoryEntry.Outcome.CUT_SHORT);
		}
		return shown.stream().anyMatch((outcome) -> outcome != HistoryEntry.Outcome.RUNNING);
	}

	/**
	 * The operator may have repeated a failure before anybody has looked.
	 * jobs.adoc#retries: a run by hand "repeats the scheduled time that failed".
	 */
	private boolean isRetried(Execution failed) {
		return failed.hasFailed() && this.work.stream()
			.anyMatch((each) -> each.what().equals(failed.what()) && each.dueAt().equals(failed.dueAt())
					&& each.startedAt().isAfter(failed.startedAt()));
	}

	/** One item that fails does not keep the others from running. */
	private void requireAllItems(Execution call, List<HistoryEntry.Outcome> shown) {
		for (String step : this.job.steps()) {
			boolean hasRun = this.work.stream()
				.anyMatch((each) -> each.what().equals(step) && !each.dueAt().isBefore(call.dueAt()));
			Violation.unless(hasRun || shown.contains(HistoryEntry.Outcome.CUT_SHORT), call.endedAt(),
					"Lost: %s never ran after %s", step, call);
		}
	}

	/**
	 * Returns whether the store kept its data until the operator had time to look.
	 * jobs.adoc#data-loss: "If the state is lost".
	 */
	private boolean isObserved(Execution execution) {
		Instant from = execution.dueAt().minusSeconds(1).minus(this.skew);
		if (this.job.hasItems()) {
			return !this.chronicle.hasCrashed(from, this.end);
		}
		return this.chronicle.sightings(this.job)
			.filter((sighting) -> this.chronicle.isFresh(sighting) && sighting.askedAt().isAfter(execution.endedAt()))
			.filter((sighting) -> sighting.at().isAfter(execution.instance().endedAt()) || this.chronicle
				.hadPeace(execution.instance(), execution.endedAt(), sighting.askedAt(), Chronicle.TIME_TO_SAVE))
			.findFirst()
			.filter((sighting) -> !this.chronicle.hasCrashed(from, sighting.at()))
			.filter((sighting) -> this.chronicle.sharesHistory(execution, sighting, this.work))
			.isPresent();
	}

	/** Between two runs of one schedule, each time has run or is shown as skipped. */
	private void requireNoGaps() {
		Instant from = this.chronicle.phases().findFirst().orElseThrow().from().plusSeconds(1).plus(this.skew);
		Instant since = from;
		for (Execution run : this.runs) {
			if (this.chronicle.isScheduled(run.dueAt()) && run.dueAt().isAfter(from)
					&& !this.chronicle.isCutShort(run)) {
				Version version = this.chronicle.version(run.instance(), run.startedAt());
				// jobs.adoc#changes: "A changed schedule applies from the moment when the
				// first instance starts with it". jobs.adoc#data-loss: "missed runs may
				// not
				// be caught up"
				if (this.chronicle.hasOneSchedule(since.minus(this.skew), run.endedAt())
						&& !this.chronicle.hasCrashed(since.minus(this.skew), run.endedAt())) {
					for (Instant time = version.next(from); time.isBefore(run.dueAt()); time = version.next(time)) {
						requireAccountedFor(time, run);
					}
				}
				from = run.dueAt();
				since = run.since();
			}
		}
	}

	private void requireAccountedFor(Instant time, Execution next) {
		// jobs.adoc#when: "Times that pass while the job is still running are skipped"
		boolean hasRun = this.runs.stream()
			.filter((run) -> run.hasSucceeded() || run.hasFailed())
			.anyMatch((run) -> run.covers(time)
					|| (!this.job.hasItems() && !time.isBefore(run.dueAt()) && !time.isAfter(coveredUntil(run))));
		boolean mayBeLeft = !this.job.catchesUp() || this.job.hasItems();
		boolean isShown = this.entries.stream()
			.anyMatch((
					entry) -> (entry.outcome() == HistoryEntry.Outcome.CUT_SHORT && mayBeLeft && standsFor(entry, time))
							|| (entry.outcome() == HistoryEntry.Outcome.SKIPPED && isInGapFrom(entry.dueAt(), time)));
		Violation.unless(
				hasRun || isShown || wasLostWhileOpen(time)
						|| (!this.job.hasItems() && !isObserved(next) && !this.job.catchesUp()),
				next.startedAt(), "Lost: %s has not run for %s, and nothing shows it", this.job.job(), time);
	}

	/**
	 * A round whose instances have died is shown as running until a later round has
	 * ended. Returns whether an operator still saw it so when the store lost the history.
	 * operations.adoc#job-states: "the round keeps this outcome until it or a later round
	 * has ended".
	 */
	private boolean wasLostWhileOpen(Instant time) {
		Instant crash = this.chronicle.crashes.stream().filter(time::isBefore).findFirst().orElse(null);
		if (!this.job.hasItems() || crash == null) {
			return false;
		}
		List<HistoryEntry> lastSeen = this.chronicle.sightings(this.job)
			.filter((sighting) -> sighting.at().isBefore(crash))
			.map((sighting) -> sighting.status().runs())
			.reduce(List.of(), (earlier, later) -> later);
		return lastSeen.stream()
			.takeWhile((round) -> round.duration() == null)
			.anyMatch((round) -> round.outcome() == HistoryEntry.Outcome.RUNNING && standsFor(round, time));
	}

	/** An instance may die after it has opened a round, and before the method runs. */
	private boolean standsFor(HistoryEntry entry, Instant time) {
		Instant since = Objects.requireNonNullElse(entry.missedSince(), entry.dueAt());
		return !time.isBefore(since) && !time.isAfter(entry.dueAt());
	}

	/** Returns the end of a run, by any instance's clock. */
	private Instant coveredUntil(Execution run) {
		return (run.end() == null) ? this.end : run.endedAt().plus(this.skew);
	}

	private boolean isInGapFrom(Instant firstMissed, Instant time) {
		return !time.isBefore(firstMissed) && this.runs.stream()
			.noneMatch((run) -> this.chronicle.isScheduled(run.dueAt()) && run.dueAt().isAfter(firstMissed)
					&& run.dueAt().isBefore(time) && !this.chronicle.isCutShort(run));
	}

	/** A job whose time has passed without a run must not look healthy. */
	private void requireOverdueIfLate(Chronicle.Sighting sighting) {
		Instant at = sighting.askedAt();
		List<Execution> begun = this.runs.stream().filter((run) -> run.startedAt().isBefore(sighting.at())).toList();
		if (this.job.timing() != JobKind.Timing.CRON || begun.isEmpty() || !this.chronicle.isFresh(sighting)) {
			return;
		}
		Execution last = Collections.max(begun,
				Comparator.comparing(Execution::dueAt).thenComparing(Execution::startedAt));
		Instant due = this.chronicle.version(sighting.instance(), at)
			.next(Collections.max(List.of(last.dueAt(), this.job.hasItems() ? last.startedAt() : coveredUntil(last))));
		JobStatus.State state = sighting.status().state();
		// A changed schedule and a loss of the state are excused as in requireNoGaps
		if (due.isBefore(at.minus(OVERDUE).minus(this.chronicle.skew.multipliedBy(2)))
				&& this.chronicle.hasOneSchedule(last.since().minus(this.skew), sighting.at())
				&& !this.chronicle.hasCrashed(last.since().minus(this.skew), sighting.at())) {
			Violation.unless(state != JobStatus.State.WAITING && state != JobStatus.State.FAILED, at,
					"Overdue: %s was due at %s, but %s shows it as %s at %s", this.job.job(), due, sighting.instance(),
					state, at);
		}
	}

	private void requireRecovery() {
		Instant from = this.end.minus(RECOVERED);
		Chronicle.Sighting last = this.chronicle.sightings(this.job).reduce((first, second) -> second).orElseThrow();
		JobStatus status = last.status();
		Violation.unless(status.runs()
			.stream()
			.anyMatch((run) -> run.outcome() == HistoryEntry.Outcome.SUCCEEDED && run.startedAt().isAfter(from)),
				this.end, "Stuck: %s has not succeeded since %s", this.job.job(), from);
		Violation.unless(status.state() == JobStatus.State.WAITING || status.state() == JobStatus.State.RUNNING,
				this.end, "Stuck: %s is still %s", this.job.job(), status.state());
		status.runs()
			.forEach((run) -> Violation.unless(
					run.outcome() != HistoryEntry.Outcome.RUNNING || run.startedAt().isAfter(from), this.end,
					"Stuck: %s for %s is still shown as running", this.job.job(), run.dueAt()));
	}

}
