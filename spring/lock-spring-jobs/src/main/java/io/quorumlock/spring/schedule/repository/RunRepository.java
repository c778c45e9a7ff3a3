package io.quorumlock.spring.schedule.repository;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import io.quorumlock.Checkpoint;
import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.quorum.lease.QuorumCheckpoint;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.RoundProgress;
import io.quorumlock.spring.schedule.stored.RunHistory;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.time.Futures;
import org.jspecify.annotations.Nullable;

/**
 * The runs of a job, as the holder of their locks reads and saves them. Those locks are
 * the job's own lock or role or, for a job with items, its control locks. No method
 * blocks.
 */
public final class RunRepository {

	private final JobStore store;

	private final JobKeys keys;

	private final JobRetention retention;

	/** Returns the lease with which the values of a key are saved. */
	private final Function<String, Lease> leases;

	RunRepository(JobStore store, JobKeys keys, JobRetention retention, Function<String, Lease> leases) {
		this.store = store;
		this.keys = keys;
		this.retention = retention;
		this.leases = leases;
	}

	public FencingToken token() {
		return this.leases.apply(this.keys.controlOfId()).fencingToken();
	}

	/** Returns the place of the {@link RoundProgress}. */
	public Checkpoint progress() {
		return this.leases.apply(this.keys.controlOfId()).checkpoint(RoundProgress.KEY);
	}

	public CompletableFuture<JobView> read() {
		return LatestValueSelector.read(this.keys.runs(),
				(key, valueKey) -> this.leases.apply(key).checkpoint(valueKey).readAsync());
	}

	/** Returns a run that this instance begins now, after the runs of a view. */
	public SavedRun newRun(Instant dueAt, Instant now, JobView view) {
		return new SavedRun(dueAt, now, now, view.succeededAt(), this.store.instance());
	}

	/** Saves the history, and the last run if one is given, in one batch. */
	public CompletableFuture<?> saveTogether(@Nullable SavedRun run, RunHistory history) {
		return this.store.together(() -> (run != null) ? CompletableFuture.allOf(save(run), save(history))
				: CompletableFuture.allOf(save(history)));
	}

	public CompletableFuture<?> save(SavedRun run) {
		return Futures.all(this.keys.runs(),
				(key) -> this.leases.apply(key).checkpoint(key).saveAsync(run.text(), this.retention.ofRuns()));
	}

	/**
	 * Saves the history, unless a newer version of the library has saved it in a format
	 * that this version does not know.
	 */
	public CompletableFuture<?> save(RunHistory history) {
		String text = history.text();
		return Futures.all(history.isOfNewerVersion() ? List.<String>of() : this.keys.runs(),
				(key) -> this.leases.apply(key)
					.checkpoint(RunHistory.key(key))
					.saveAsync(text, this.retention.ofRuns()));
	}

	/**
	 * Copies the last run and the history to the keys and the nodes that lack them.
	 * @param renews whether to save them again where they are too, so that their
	 * retention begins anew
	 * @return completes with {@code false} if that is not possible now
	 */
	public CompletableFuture<Boolean> copyToAllKeys(boolean renews, BooleanSupplier isUnchanged) {
		return copy((key) -> this.leases.apply(key).checkpoint(key), LatestValueSelector::latestRun, renews,
				isUnchanged)
			.thenCombine(copy((key) -> this.leases.apply(key).checkpoint(RunHistory.key(key)),
					LatestValueSelector::latestHistory, renews, isUnchanged), Boolean::logicalAnd);
	}

	/**
	 * Copies the latest of some values to the keys that lack it. It gives up if the job
	 * has changed since the values were read, because a leader may begin a run under the
	 * same lease at any time.
	 */
	private CompletableFuture<Boolean> copy(Function<String, Checkpoint> checkpoints,
			Function<List<Optional<Checkpoint.Saved>>, Optional<Checkpoint.Saved>> choice, boolean renews,
			BooleanSupplier isUnchanged) {
		List<String> keys = this.keys.runs();
		return Futures.all(keys, (key) -> checkpoints.apply(key).readAsync()).thenCompose((savedValues) -> {
			Optional<Checkpoint.Saved> latest = choice.apply(savedValues);
			List<String> lacking = keys.stream()
				.filter((key) -> (renews && latest.isPresent()) || !savedValues.get(keys.indexOf(key))
					.map(Checkpoint.Saved::text)
					.equals(latest.map(Checkpoint.Saved::text)))
				.toList();
			return Futures
				.all(lacking,
						(key) -> (checkpoints.apply(key) instanceof QuorumCheckpoint target
								&& isUnchanged.getAsBoolean())
										? target.copyAsync(latest.orElseThrow(), this.retention.ofRuns())
											.thenApply((done) -> true)
										: CompletableFuture.completedFuture(false))
				.thenApply((copied) -> !copied.contains(false));
		});
	}

}
