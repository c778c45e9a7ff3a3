package io.quorumlock.spring.schedule;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LeaseScope;
import io.quorumlock.LockName;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.quorum.LockEngine;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.spring.time.Futures;
import io.quorumlock.spring.time.TimeSource;
import org.jspecify.annotations.Nullable;

/**
 * Gives jobs access to the store without taking a job's own lock, which a run may hold
 * for hours.
 * <p>
 * For writes, each key of a job has a second lock, the <em>control lock</em>
 * ({@link LockName#ofJob}). It guards the pause, the schedule and the rounds, and is only
 * held for a moment. No method blocks.
 *
 * @param engine returns the engine, or {@code null} if the application has replaced the
 * lock manager with its own
 */
public record JobStore(Supplier<@Nullable LockEngine> engine, TimeSource time) {

	private static final Duration SHORTEST_WAIT = Duration.ofSeconds(3);

	String instance() {
		LockEngine found = this.engine.get();
		return (found != null) ? found.settings().instanceId() : "unknown";
	}

	/**
	 * Returns whether leases are short, because this instance has not been admitted in
	 * the roll call yet.
	 */
	boolean grantsShortLeases() {
		LockEngine found = this.engine.get();
		return found != null && !found.rollCall().isKnown();
	}

	boolean canBeQueried() {
		return this.engine.get() != null;
	}

	/**
	 * Does some work while holding the control locks of some keys. The locks are taken in
	 * the order of their keys, which prevents deadlocks. No policy forbids these locks,
	 * and no meter counts them.
	 */
	<T> CompletableFuture<T> locked(List<String> keys, Function<Function<String, Lease>, CompletableFuture<T>> work) {
		Map<String, Lease> held = new ConcurrentSkipListMap<>();
		CompletableFuture<?> acquired = CompletableFuture.completedFuture(null);
		for (String key : new TreeSet<>(keys)) {
			acquired = acquired.thenCompose((former) -> lock(key)).thenAccept((lease) -> held.put(key, lease));
		}
		CompletableFuture<T> result = acquired
			.thenCompose((done) -> work.apply((key) -> Objects.requireNonNull(held.get(key))));
		return result.handle((value, failure) -> List.copyOf(held.values()))
			.thenCompose((leases) -> Futures.all(leases, Lease::release))
			.thenCompose((released) -> result);
	}

	private CompletableFuture<Lease> lock(String key) {
		LockEngine found = this.engine.get();
		if (found == null) {
			return CompletableFuture.completedFuture(LeaseScope.unlocked());
		}
		LockName lock = LockName.ofJob(key);
		Duration wait = Collections.max(List.of(SHORTEST_WAIT, found.settings().storeTimeout()));
		CompletableFuture<AcquireResult> result = new CompletableFuture<>();
		found.acquire(LeaseRequest.of(lock), wait, 0, result::complete);
		return result.thenApply((outcome) -> {
			if (outcome instanceof AcquireResult.Acquired acquired) {
				return acquired.lease();
			}
			throw (outcome instanceof AcquireResult.Unavailable unavailable)
					? new QuorumUnavailableException(lock, wait, found.settings().quorum(), unavailable.votes())
					: new LockNotAcquiredException(lock, wait);
		});
	}

	/**
	 * Takes a lock, and completes with an empty result if that does not succeed within
	 * the wait time.
	 */
	CompletableFuture<Optional<Lease>> tryLock(LockName lock, Duration wait) {
		CompletableFuture<AcquireResult> result = new CompletableFuture<>();
		Objects.requireNonNull(this.engine.get()).acquire(LeaseRequest.of(lock), wait, 0, result::complete);
		return result.thenApply((outcome) -> (outcome instanceof AcquireResult.Acquired acquired)
				? Optional.of(acquired.lease()) : Optional.empty());
	}

	/**
	 * Returns whether the store is a quorum, in which a text may be missing on some
	 * nodes.
	 */
	boolean hasSeveralNodes() {
		LockEngine found = this.engine.get();
		return found != null && found.settings().quorum() > 1;
	}

	/** Reads a text without holding its lock. */
	CompletableFuture<Optional<Checkpoint.Saved>> query(LockName lock, String key) {
		LockEngine found = this.engine.get();
		return (found != null) ? found.monitor().queryText(lock, key)
				: CompletableFuture.completedFuture(Optional.empty());
	}

	/** Asks who holds a lock. The answer is empty if the holder cannot be determined. */
	CompletableFuture<Optional<OwnerReport>> owner(LockName lock) {
		LockEngine found = this.engine.get();
		if (found == null || lock.keys().size() > 1) {
			return CompletableFuture.completedFuture(Optional.empty());
		}
		CompletableFuture<OwnerReport> owner = new CompletableFuture<>();
		found.queryOwner(lock, owner::complete);
		return owner.thenApply((report) -> Optional.of(report).filter(OwnerReport::quorum));
	}

	CompletableFuture<Boolean> isFree(LockName lock) {
		return owner(lock).thenApply((owner) -> owner.filter((report) -> report.holder() == null).isPresent());
	}

}
