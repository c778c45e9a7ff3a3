package io.quorumlock.spring.schedule.timing;

import java.time.Instant;
import java.util.Collections;
import java.util.List;

import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.SavedRun;
import org.jspecify.annotations.Nullable;

/** The rules of timing in which a single run differs from a round of items. */
public enum RunKind {

	/** One instance does all the work, and saves the run when it has ended. */
	SINGLE {

		@Override
		public @Nullable HistoryEntry latest(JobView view) {
			return view.latestRun();
		}

		@Override
		public JobView withoutHolder(JobView view) {
			return view.settled();
		}

		@Override
		public List<HistoryEntry> shown(JobView view, Instant now) {
			return view.history().runs();
		}

		@Override
		@Nullable HistoryEntry unsaved(JobView view, HistoryEntry.Outcome outcome) {
			HistoryEntry latest = view.latestRun();
			return (latest != null && latest.outcome() == outcome) ? latest : null;
		}

		@Override
		boolean isRunning(HistoryEntry run, JobView view) {
			return run.outcome() == HistoryEntry.Outcome.RUNNING;
		}

		@Override
		boolean mayOverlap() {
			return false;
		}

		@Override
		boolean needsExactTime(Schedule schedule) {
			return false;
		}

		@Override
		Instant scheduledTime(Instant due, JobView view, Instant now) {
			return due;
		}

	},

	/**
	 * All instances share the items. A round is saved when it is opened. It is not
	 * repeated if an instance dies, because the other instances continue it.
	 */
	ROUND {

		@Override
		public @Nullable HistoryEntry latest(JobView view) {
			// A round is open once its run is saved, which comes before its entry in the
			// history
			return view.latestRound();
		}

		@Override
		public JobView withoutHolder(JobView view) {
			return view;
		}

		@Override
		public List<HistoryEntry> shown(JobView view, Instant now) {
			return view.historyWithLatestRound().awaitingOvertakenRounds(now).runs();
		}

		@Override
		@Nullable HistoryEntry unsaved(JobView view, HistoryEntry.Outcome outcome) {
			return null;
		}

		@Override
		boolean isRunning(HistoryEntry run, JobView view) {
			// The other items of a round go on after one has failed
			return run.outcome() == HistoryEntry.Outcome.RUNNING || (run.equals(view.latestRun())
					&& run.outcome() == HistoryEntry.Outcome.FAILED && !run.hasEnded());
		}

		@Override
		boolean mayOverlap() {
			return true;
		}

		@Override
		boolean needsExactTime(Schedule schedule) {
			// Spring counts a rate or a delay from the start of each instance. The
			// instance that it calls first would do all the items before the others join
			return schedule.isRelative();
		}

		@Override
		Instant scheduledTime(Instant due, JobView view, Instant now) {
			// Items do not run for a round that is older than their last run, so the time
			// must follow that of the last round even if this instance's clock is behind
			return afterLastRun(due, view, now);
		}

	};

	/**
	 * Returns the entry that says what the job is doing, or {@code null} if there is
	 * none.
	 */
	public abstract @Nullable HistoryEntry latest(JobView view);

	/** Returns a view as it would be if the job's lock turned out to be free. */
	public abstract JobView withoutHolder(JobView view);

	/** Returns the history that an operator sees, the latest run first. */
	public abstract List<HistoryEntry> shown(JobView view, Instant now);

	/**
	 * Returns the latest run if it has an outcome that keeps it from being saved as the
	 * last run.
	 */
	abstract @Nullable HistoryEntry unsaved(JobView view, HistoryEntry.Outcome outcome);

	/** Returns whether a run is in progress. */
	abstract boolean isRunning(HistoryEntry run, JobView view);

	/** Returns whether the next run may begin while a run is in progress. */
	abstract boolean mayOverlap();

	/**
	 * Returns whether a run must begin at its exact time, instead of with one of Spring's
	 * calls near that time.
	 */
	abstract boolean needsExactTime(Schedule schedule);

	/** Returns the scheduled time of a run that is due at the given time. */
	abstract Instant scheduledTime(Instant due, JobView view, Instant now);

	/**
	 * Moves a time behind the scheduled time of the last run, unless that run comes from
	 * a clock that is far ahead.
	 */
	static Instant afterLastRun(Instant due, JobView view, Instant now) {
		SavedRun.Last last = view.last();
		if (last == null || last.run().dueAt().isAfter(now.plus(SavedRun.LARGEST_SKEW))) {
			return due;
		}
		return Collections.max(List.of(due, last.run().dueAt().plusMillis(1)));
	}

}
