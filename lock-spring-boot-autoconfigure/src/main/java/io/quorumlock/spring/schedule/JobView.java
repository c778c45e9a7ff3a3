package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

import io.quorumlock.Checkpoint;
import io.quorumlock.node.StoredFormat;
import io.quorumlock.spring.time.Futures;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of the stored runs of a job.
 *
 * @param last the last run that has ended or, for a job with items, the last round that
 * was opened
 * @param newerFormat the format number of the last run, if a newer version of the library
 * has saved it in a format that this version cannot read
 */
record JobView(SavedRun.@Nullable Last last, RunHistory history, OptionalInt newerFormat) {

	static final JobView EMPTY = new JobView(null, RunHistory.EMPTY, OptionalInt.empty());

	/**
	 * A difference in age up to this does not show which text is older, because the texts
	 * may have been read at different moments.
	 */
	private static final Duration SAME_AGE = Duration.ofSeconds(1);

	/**
	 * Reads the last run and the history under all keys at once.
	 * @param reader reads a text, given the job's key and the key of the text
	 */
	static CompletableFuture<JobView> read(List<String> keys,
			BiFunction<String, String, CompletionStage<Optional<Checkpoint.Saved>>> reader) {
		return Futures.all(keys, (key) -> reader.apply(key, key))
			.thenCombine(Futures.all(keys, (key) -> reader.apply(key, RunHistory.key(key))), JobView::of);
	}

	private static JobView of(List<Optional<Checkpoint.Saved>> runs, List<Optional<Checkpoint.Saved>> histories) {
		Optional<Checkpoint.Saved> run = latestRun(runs);
		OptionalInt newer = StoredFormat.newerThan(SavedRun.FORMAT, run.map(Checkpoint.Saved::text).orElse(""));
		return new JobView(newer.isPresent() ? null : run.map(SavedRun.Last::of).orElse(null),
				RunHistory.of(latestHistory(histories)), newer);
	}

	/**
	 * Returns the latest of the last runs that are saved under the different keys of a
	 * job.
	 */
	static Optional<Checkpoint.Saved> latestRun(List<Optional<Checkpoint.Saved>> texts) {
		return ofNewerVersion(texts).or(() -> latest(texts, (text) -> SavedRun.parse(text).endedAt()));
	}

	static Optional<Checkpoint.Saved> latestHistory(List<Optional<Checkpoint.Saved>> texts) {
		return ofNewerVersion(texts).or(() -> latest(texts, (text) -> RunHistory.read(text).changedAt()));
	}

	private static Optional<Checkpoint.Saved> ofNewerVersion(List<Optional<Checkpoint.Saved>> texts) {
		return texts.stream()
			.flatMap(Optional::stream)
			.filter((saved) -> StoredFormat.newerThan(SavedRun.FORMAT, saved.text()).isPresent())
			.findFirst();
	}

	/**
	 * Returns the text that was saved last. The ages that the store reports decide,
	 * because the clocks of the instances may differ. Only if the ages are too close do
	 * the times in the texts decide.
	 */
	private static Optional<Checkpoint.Saved> latest(List<Optional<Checkpoint.Saved>> texts,
			Function<String, Instant> savedAt) {
		return texts.stream().flatMap(Optional::stream).reduce((one, other) -> {
			if (one.text().equals(other.text())) {
				return one;
			}
			Duration older = one.age().minus(other.age());
			int order = (older.abs().compareTo(SAME_AGE) > 0) ? 0
					: savedAt.apply(other.text()).compareTo(savedAt.apply(one.text()));
			return (order > 0 || (order == 0 && older.compareTo(Duration.ZERO) > 0)) ? other : one;
		});
	}

	boolean isEmpty() {
		return equals(EMPTY);
	}

	JobView with(RunHistory changed) {
		return new JobView(this.last, changed, this.newerFormat);
	}

	JobView with(SavedRun ended) {
		return new JobView(new SavedRun.Last(ended, Duration.ZERO), this.history, OptionalInt.empty());
	}

	JobView olderBy(Duration time) {
		SavedRun.Last known = this.last;
		return (known == null) ? this
				: new JobView(new SavedRun.Last(known.run(), known.age().plus(time)), this.history, this.newerFormat);
	}

	/**
	 * Returns this view corrected by the knowledge that no run is in progress. A run that
	 * the history still shows as running was cut short, unless it has been saved as the
	 * last run.
	 */
	JobView settled() {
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
	@Nullable HistoryEntry latestRun() {
		HistoryEntry latest = this.history.runs().stream().findFirst().orElse(null);
		return (latest != null && this.last != null && this.last.run().startedAt().isAfter(latest.startedAt())) ? null
				: latest;
	}

	/** Returns the latest round of a job with items, even if the history lacks it. */
	@Nullable HistoryEntry latestRound() {
		HistoryEntry latest = latestRun();
		return (latest != null || this.last == null) ? latest : HistoryEntry.begun(this.last.run(), null);
	}

	/** Returns when a run last succeeded, by the clock of the instance that ran it. */
	@Nullable Instant succeededAt() {
		return Stream
			.concat(this.history.succeededAt().stream(),
					Stream.ofNullable((this.last != null) ? this.last.run().succeededAt() : null))
			.max(Instant::compareTo)
			.orElse(null);
	}

}
