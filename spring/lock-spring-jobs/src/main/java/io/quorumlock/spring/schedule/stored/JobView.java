package io.quorumlock.spring.schedule.stored;

import java.time.Duration;
import java.time.Instant;
import java.util.OptionalInt;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the stored runs of a job.
 *
 * @param last the last run that has ended or, for a job with items, the last round that
 * was opened
 * @param newerFormat the format number of the last run, if a newer version of the library
 * has saved it in a format that this version cannot read
 */
public record JobView(SavedRun.@Nullable Last last, RunHistory history, OptionalInt newerFormat) {

	public static final JobView EMPTY = new JobView(null, RunHistory.EMPTY, OptionalInt.empty());

	public boolean isEmpty() {
		return equals(EMPTY);
	}

	public JobView with(RunHistory changed) {
		return new JobView(this.last, changed, this.newerFormat);
	}

	public JobView with(SavedRun ended) {
		return new JobView(new SavedRun.Last(ended, Duration.ZERO), this.history, OptionalInt.empty());
	}

	public JobView olderBy(Duration time) {
		SavedRun.Last known = this.last;
		return (known == null) ? this
				: new JobView(new SavedRun.Last(known.run(), known.age().plus(time)), this.history, this.newerFormat);
	}

	/**
	 * Returns this view corrected by the knowledge that no run is in progress. A run that
	 * the history still shows as running was cut short, unless it has been saved as the
	 * last run.
	 */
	public JobView settled() {
		SavedRun saved = (this.last != null) ? this.last.run() : null;
		return with(this.history.change((run) -> run.outcome() == HistoryEntry.Outcome.RUNNING, (run) -> {
			if (saved == null || !saved.startedAt().equals(run.startedAt())) {
				return run.ended(null, HistoryEntry.Outcome.CUT_SHORT, null);
			}
			return run.ended(saved.endedAt(), saved.endedAt().equals(saved.succeededAt())
					? HistoryEntry.Outcome.SUCCEEDED : HistoryEntry.Outcome.ENDED, null);
		}));
	}

	/**
	 * Returns the latest entry of the history. Returns {@code null} if the history is
	 * empty, or if the last run is later and is missing from the history.
	 */
	public @Nullable HistoryEntry latestRun() {
		HistoryEntry latest = this.history.runs().stream().findFirst().orElse(null);
		return (latest != null && this.last != null && this.last.run().startedAt().isAfter(latest.startedAt())) ? null
				: latest;
	}

	/** Returns the latest round of a job with items, even if the history lacks it. */
	public @Nullable HistoryEntry latestRound() {
		HistoryEntry latest = latestRun();
		return (latest != null || this.last == null) ? latest : HistoryEntry.begun(this.last.run(), null);
	}

	/**
	 * Returns the history of a job with items, including a latest round whose instance
	 * has died before it could add the round to the history.
	 */
	public RunHistory historyWithLatestRound() {
		HistoryEntry round = latestRound();
		return (round != null) ? this.history.including(round) : this.history;
	}

	/** Returns when a run last succeeded, by the clock of the instance that ran it. */
	public @Nullable Instant succeededAt() {
		return Stream
			.concat(this.history.succeededAt().stream(),
					Stream.ofNullable((this.last != null) ? this.last.run().succeededAt() : null))
			.max(Instant::compareTo)
			.orElse(null);
	}

}
