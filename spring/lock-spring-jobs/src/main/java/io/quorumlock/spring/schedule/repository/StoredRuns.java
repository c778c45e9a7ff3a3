package io.quorumlock.spring.schedule.repository;

import java.time.Duration;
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
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.RunHistory;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.time.Futures;
import org.jspecify.annotations.Nullable;

/**
 * The last run and the history of a job, as one read has found them under all its keys.
 * <p>
 * The job's own keys depend on its method or on its schedule. If both have changed, only
 * the {@linkplain JobKeys#LAST_JOB key of the lock} has the latest runs. But that key may
 * also have the runs of another job, which instances with another profile run under the
 * same lock. A value under that key therefore counts only if it was saved before this
 * instance began to use its keys, and then depends on the {@link Writer}.
 *
 * @param keysAge for how long this instance had used its keys when the read began
 */
record StoredRuns(List<Value> runs, List<Value> histories, Duration keysAge) {

	/**
	 * Reads all values at once.
	 * @param reader reads a value, given the job's key and the key of the value
	 */
	static CompletableFuture<StoredRuns> read(JobKeys keys, Duration keysAge,
			BiFunction<String, String, CompletionStage<Optional<Checkpoint.Saved>>> reader) {
		return read(keys, Function.identity(), reader).thenCombine(read(keys, RunHistory::key, reader),
				(runs, histories) -> new StoredRuns(runs, histories, keysAge));
	}

	private static CompletableFuture<List<Value>> read(JobKeys keys, Function<String, String> valueKeys,
			BiFunction<String, String, CompletionStage<Optional<Checkpoint.Saved>>> reader) {
		return Futures.all(keys.allOfRuns(), (key) -> reader.apply(key, valueKeys.apply(key))
			.thenApply((saved) -> new Value(key, valueKeys.apply(key), saved)));
	}

	JobView view() {
		Writer writer = writer();
		Optional<Checkpoint.Saved> run = LatestValueSelector.latestRun(counted(this.runs, writer != Writer.OTHER_JOB));
		OptionalInt newer = StoredFormat.newerThan(SavedRun.FORMAT, run.map(Checkpoint.Saved::text).orElse(""));
		return new JobView(newer.isPresent() ? null : run.map(SavedRun.Last::of).orElse(null),
				RunHistory.of(LatestValueSelector.latestHistory(counted(this.histories, writer == Writer.THIS_JOB))),
				newer);
	}

	/** Returns the time since the history was saved, or {@code null} without one. */
	@Nullable Duration historyAge() {
		return counted(this.histories, writer() == Writer.THIS_JOB).stream()
			.flatMap(Optional::stream)
			.map(Checkpoint.Saved::age)
			.min(Duration::compareTo)
			.orElse(null);
	}

	/** Returns whether the last run is missing under one of the keys. */
	boolean isUncopied() {
		return view().last() != null && !copies(this.runs, LatestValueSelector::latestRun, false).isEmpty();
	}

	/**
	 * Returns what has to be saved, so that all keys have the last run and the history.
	 * @param renews whether to include the keys that have them already
	 */
	List<Value> copies(boolean renews) {
		return Stream
			.concat(copies(this.runs, LatestValueSelector::latestRun, renews).stream(),
					copies(this.histories, LatestValueSelector::latestHistory, renews).stream())
			.toList();
	}

	private List<Value> copies(List<Value> values,
			Function<List<Optional<Checkpoint.Saved>>, Optional<Checkpoint.Saved>> choice, boolean renews) {
		Optional<Checkpoint.Saved> latest = choice.apply(counted(values, writer() == Writer.THIS_JOB));
		return values.stream()
			.filter((value) -> latest.isPresent() && (renews || !value.hasTextOf(latest)))
			// The key of the lock keeps the later value of another job
			.filter((value) -> !value.isOfLock() || choice.apply(List.of(value.saved(), latest)).equals(latest))
			.map((value) -> new Value(value.key(), value.valueKey(), latest))
			.toList();
	}

	private List<Optional<Checkpoint.Saved>> counted(List<Value> values, boolean inherits) {
		return values.stream()
			.filter((value) -> !value.isOfLock()
					|| (inherits && value.saved().filter(this::canBeInherited).isPresent()))
			.map(Value::saved)
			.toList();
	}

	private boolean canBeInherited(Checkpoint.Saved saved) {
		return saved.age().compareTo(this.keysAge) >= 0
				&& StoredFormat.newerThan(SavedRun.FORMAT, saved.text()).isEmpty();
	}

	/**
	 * A job takes its history along, so the histories show who has used the lock's key.
	 */
	private Writer writer() {
		Optional<Checkpoint.Saved> ofLock = this.histories.stream()
			.filter(Value::isOfLock)
			.findFirst()
			.flatMap(Value::saved);
		Optional<Checkpoint.Saved> own = LatestValueSelector.latestHistory(counted(this.histories, false));
		if (ofLock.isEmpty() || own.isEmpty() || ofLock.get().text().equals(own.get().text())) {
			return Writer.THIS_JOB;
		}
		HistoryEntry latest = RunHistory.of(own).runs().stream().findFirst().orElse(null);
		RunHistory other = RunHistory.of(ofLock);
		if (latest == null || other.find(latest).isPresent()) {
			return Writer.THIS_JOB;
		}
		return other.reachesBackTo(latest.startedAt()) ? Writer.OTHER_JOB : Writer.UNKNOWN;
	}

	/**
	 * What one key has, or is to get.
	 *
	 * @param key the job's key
	 * @param valueKey the key of the value
	 */
	record Value(String key, String valueKey, Optional<Checkpoint.Saved> saved) {

		private boolean isOfLock() {
			return this.key.equals(JobKeys.LAST_JOB);
		}

		private boolean hasTextOf(Optional<Checkpoint.Saved> other) {
			return this.saved.map(Checkpoint.Saved::text).equals(other.map(Checkpoint.Saved::text));
		}

	}

	/** Who has saved the values under the key of the lock. */
	private enum Writer {

		/**
		 * That history continues the job's own, or the job has none. The job takes over
		 * the last run and the history.
		 */
		THIS_JOB,

		/** That history leaves out the job's latest run. The job ignores the values. */
		OTHER_JOB,

		/**
		 * That history is too short to tell. The last run counts but is not copied, so it
		 * delays the job only until the other job, if there is one, has run again.
		 */
		UNKNOWN

	}

}
