package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LockName;
import io.quorumlock.quorum.lease.QuorumCheckpoint;
import io.quorumlock.spring.time.Futures;

/**
 * Copies the saved state of a job to the places that lack it, without waiting for the
 * job's next run, which may be a year away. There are two such cases:
 * <ul>
 * <li>A run that was only saved under the class and method name is copied to the job's
 * id, so that the class can be renamed.</li>
 * <li>In a quorum, a text may be missing on some nodes. Reading it as the lock's holder
 * copies it to those nodes, so that the servers can be replaced one by one.</li>
 * </ul>
 * <p>
 * The {@link JobWatch} calls this class at each poll. No method blocks.
 */
final class JobCopier {

	/**
	 * No copy begins within this time before the next run, because Spring's call must not
	 * find the lock taken by a copy.
	 */
	private static final Duration DISTANCE = Duration.ofSeconds(3);

	private final JobState job;

	private final JobHost host;

	/** Whether the texts of the control locks have been copied to all nodes. */
	private volatile boolean spread;

	JobCopier(JobState job, JobHost host) {
		this.job = job;
		this.host = host;
	}

	/** Copies what has been found missing. If that fails, the next call tries again. */
	CompletableFuture<?> copyIfNeeded() {
		if (!this.spread && this.host.store().hasSeveralNodes()) {
			return spread().thenCompose((done) -> {
				this.spread = true;
				this.job.setUncopied(!this.job.view().isEmpty());
				return copyIfNeeded();
			});
		}
		return !this.job.isUncopied() ? CompletableFuture.completedFuture(null)
				: copy().exceptionally((failure) -> false).thenAccept((isCopied) -> this.job.setUncopied(!isCopied));
	}

	/**
	 * Reads the pause and the schedule as the holder of the control locks, which copies
	 * them to the nodes that lack them.
	 */
	private CompletableFuture<?> spread() {
		List<String> keys = this.job.keys().control();
		return this.host.store()
			.locked(keys,
					(leases) -> Futures.all(keys,
							(key) -> Futures.all(List.of(JobPauses.COMMAND, JobPauses.PAUSE, ScheduleRegister.KEY),
									(text) -> leases.apply(key).checkpoint(text).readAsync())));
	}

	/**
	 * Copies the last run and the history.
	 * @return completes with {@code false} if that is not possible now
	 */
	private CompletableFuture<Boolean> copy() {
		if (this.job.hasItems()) {
			return this.host.store().locked(this.job.keys().control(), (leases) -> copy(leases));
		}
		JobTiming timing = this.job.timing(this.job.view());
		Instant next = timing.next();
		boolean isNear = next != null && next.isBefore(timing.now().plus(DISTANCE))
				&& this.job.pauses().current() == null;
		LockName lock = this.job.lock(this.job.keys().id());
		if (lock == null || isNear || this.job.isBusy()) {
			return CompletableFuture.completedFuture(false);
		}
		String role = this.job.declared().role();
		CompletableFuture<Optional<Lease>> acquired = (role != null)
				? CompletableFuture.completedFuture(this.host.leadership(role).enter())
				: this.host.store().tryLock(lock, Duration.ZERO);
		return acquired.thenCompose(
				(found) -> found.map((lease) -> copy((key) -> lease).whenComplete((done, failure) -> lease.release()))
					.orElseGet(() -> CompletableFuture.completedFuture(false)));
	}

	private CompletableFuture<Boolean> copy(Function<String, Lease> leases) {
		List<String> keys = this.job.keys().runs();
		long version = this.job.version();
		BooleanSupplier isUnchanged = () -> this.job.version() == version && !this.job.isBusy();
		return copy(keys, (key) -> leases.apply(key).checkpoint(key), JobView::latestRun, isUnchanged)
			.thenCombine(copy(keys, (key) -> leases.apply(key).checkpoint(RunHistory.key(key)), JobView::latestHistory,
					isUnchanged), Boolean::logicalAnd);
	}

	/**
	 * Copies the latest of some texts to the first key. It gives up if the job has
	 * changed since the texts were read, because a leader may begin a run under the same
	 * lease at any time.
	 */
	private static CompletableFuture<Boolean> copy(List<String> keys, Function<String, Checkpoint> checkpoints,
			Function<List<Optional<Checkpoint.Saved>>, Optional<Checkpoint.Saved>> choice,
			BooleanSupplier isUnchanged) {
		return Futures.all(keys, (key) -> checkpoints.apply(key).readAsync()).thenCompose((texts) -> {
			Optional<Checkpoint.Saved> latest = choice.apply(texts);
			if (latest.isEmpty() || latest.equals(texts.get(0))) {
				return CompletableFuture.completedFuture(true);
			}
			return (checkpoints.apply(keys.get(0)) instanceof QuorumCheckpoint target && isUnchanged.getAsBoolean())
					? target.copyAsync(latest.get(), SavedRun.RETENTION).thenApply((done) -> true)
					: CompletableFuture.completedFuture(false);
		});
	}

}
