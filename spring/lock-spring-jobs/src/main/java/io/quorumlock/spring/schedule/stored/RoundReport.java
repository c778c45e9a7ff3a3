package io.quorumlock.spring.schedule.stored;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What one instance knows about a round, to be merged into the stored history and
 * progress.
 *
 * @param isComplete whether the method has returned and all its items have a result
 * @param hasWorked whether an item has run on this instance
 */
public record RoundReport(HistoryEntry entry, boolean isComplete, boolean hasWorked, @Nullable String methodError,
		List<ItemProgress.Failure> failures, RoundProgress.Counts counts) {

	/** The error of an item whose steps a later round has not all done. */
	public static final String OVERTAKEN = "A later round took the item before this one had finished it";

	/**
	 * Merges this report into a history. The failure of an item always stays in the
	 * history. A failure of the method only stays until another call has completed the
	 * round.
	 */
	public RunHistory addTo(RunHistory history, Instant now) {
		RunHistory changed = history.including(this.entry).change(this.entry::isSameRun, (run) -> applyTo(run, now));
		return !this.isComplete ? changed
				: changed.change(
						(run) -> run.outcome() == HistoryEntry.Outcome.RUNNING
								&& run.startedAt().isBefore(this.entry.startedAt()),
						(run) -> run.ended(null, HistoryEntry.Outcome.CUT_SHORT, null));
	}

	private HistoryEntry applyTo(HistoryEntry run, Instant now) {
		String error = run.itemError();
		Duration duration = run.duration();
		if (error == null) {
			// An item that was overtaken here is no failure if the round has ended,
			// because another instance has then seen its real result
			error = this.failures.stream()
				.filter((failure) -> duration == null || !failure.error().equals(OVERTAKEN))
				.map((failure) -> failure.item() + ": " + failure.error())
				.findFirst()
				.orElse(null);
		}
		Instant endedAt = (duration != null) ? run.startedAt().plus(duration) : null;
		if (this.isComplete) {
			return run.ended((endedAt == null || this.hasWorked) ? now : endedAt,
					(error == null) ? HistoryEntry.Outcome.SUCCEEDED : HistoryEntry.Outcome.FAILED, error);
		}
		boolean hasMethodFailed = run.hasMethodFailed() || (endedAt == null && this.methodError != null);
		if (hasMethodFailed && error != null) {
			error = HistoryEntry.METHOD_AND_ITEM_FAILED + error;
		}
		else if (hasMethodFailed) {
			error = run.hasMethodFailed() ? run.error() : HistoryEntry.METHOD_FAILED + this.methodError;
		}
		return (error != null) ? run.ended(endedAt, HistoryEntry.Outcome.FAILED, error) : run;
	}

}
