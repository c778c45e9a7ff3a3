package io.quorumlock.spring.schedule.repository;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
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

	/** For how long this instance has used the keys. */
	private final Duration keysAge;

	private final JobRetention retention;

	/** Returns the lease with which the values of a key are saved. */
	private final Function<String, Lease> leases;

	RunRepository(JobStore store, JobKeys keys, Duration keysAge, JobRetention retention,
			Function<String, Lease> leases) {
		this.store = store;
		this.keys = keys;
		this.keysAge = keysAge;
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
		return readAll().thenApply(StoredRuns::view);
	}

	private CompletableFuture<StoredRuns> readAll() {
		return StoredRuns.read(this.keys, this.keysAge,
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
		return Futures.all(this.keys.allOfRuns(),
				(key) -> this.leases.apply(key).checkpoint(key).saveAsync(run.text(), this.retention.ofRuns()));
	}

	/**
	 * Saves the history, unless a newer version of the library has saved it in a format
	 * that this version does not know.
	 */
	public CompletableFuture<?> save(RunHistory history) {
		String text = history.text();
		return Futures.all(history.isOfNewerVersion() ? List.<String>of() : this.keys.allOfRuns(),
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
		return readAll()
			.thenCompose((stored) -> Futures.all(stored.copies(renews), (value) -> copy(value, isUnchanged)))
			.thenApply((copied) -> !copied.contains(false));
	}

	/**
	 * Saves a copy. It gives up if the job has changed since the value was read, because
	 * a leader may begin a run under the same lease at any time.
	 */
	private CompletionStage<Boolean> copy(StoredRuns.Value value, BooleanSupplier isUnchanged) {
		Checkpoint checkpoint = this.leases.apply(value.key()).checkpoint(value.valueKey());
		return (checkpoint instanceof QuorumCheckpoint target && isUnchanged.getAsBoolean())
				? target.copyAsync(value.saved().orElseThrow(), this.retention.ofRuns()).thenApply((done) -> true)
				: CompletableFuture.completedFuture(false);
	}

}
