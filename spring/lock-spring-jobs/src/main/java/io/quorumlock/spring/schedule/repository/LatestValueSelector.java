package io.quorumlock.spring.schedule.repository;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

import io.quorumlock.Checkpoint;
import io.quorumlock.node.StoredFormat;
import io.quorumlock.spring.schedule.stored.RunHistory;
import io.quorumlock.spring.schedule.stored.SavedRun;

/**
 * Chooses among the values that are saved under the different {@link JobKeys} of a job.
 */
final class LatestValueSelector {

	/**
	 * A difference in age up to this does not show which value is older, because the
	 * values may have been read at different moments.
	 */
	private static final Duration SAME_AGE = Duration.ofSeconds(1);

	private LatestValueSelector() {
	}

	/**
	 * Returns the latest of the last runs that are saved under the different keys of a
	 * job.
	 */
	static Optional<Checkpoint.Saved> latestRun(List<Optional<Checkpoint.Saved>> savedValues) {
		return ofNewerVersion(savedValues).or(() -> latest(savedValues, (text) -> SavedRun.parse(text).endedAt()));
	}

	static Optional<Checkpoint.Saved> latestHistory(List<Optional<Checkpoint.Saved>> savedValues) {
		return ofNewerVersion(savedValues).or(() -> latest(savedValues, (text) -> RunHistory.read(text).changedAt()));
	}

	private static Optional<Checkpoint.Saved> ofNewerVersion(List<Optional<Checkpoint.Saved>> savedValues) {
		return savedValues.stream()
			.flatMap(Optional::stream)
			.filter((saved) -> StoredFormat.newerThan(SavedRun.FORMAT, saved.text()).isPresent())
			.findFirst();
	}

	/**
	 * Returns the value that was saved last. The ages that the store reports decide,
	 * because the clocks of the instances may differ. Only if the ages are too close do
	 * the times in the values decide.
	 */
	private static Optional<Checkpoint.Saved> latest(List<Optional<Checkpoint.Saved>> savedValues,
			Function<String, Instant> savedAt) {
		return savedValues.stream().flatMap(Optional::stream).reduce((one, other) -> {
			if (one.text().equals(other.text())) {
				return one;
			}
			Duration older = one.age().minus(other.age());
			int order = (older.abs().compareTo(SAME_AGE) > 0) ? 0
					: savedAt.apply(other.text()).compareTo(savedAt.apply(one.text()));
			return (order > 0 || (order == 0 && older.compareTo(Duration.ZERO) > 0)) ? other : one;
		});
	}

}
