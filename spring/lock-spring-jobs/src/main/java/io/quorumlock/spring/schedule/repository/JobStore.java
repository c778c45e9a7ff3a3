package io.quorumlock.spring.schedule.repository;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.Checkpoint;
import io.quorumlock.Lease;
import io.quorumlock.LockException;
import io.quorumlock.LockName;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.quorum.acquire.OwnerReport;
import io.quorumlock.quorum.engine.Coordination;
import org.jspecify.annotations.Nullable;

/**
 * Gives jobs access to the store without taking a job's own lock, which a run may hold
 * for hours.
 * <p>
 * For writes, each key of a job has a second lock, the <em>control lock</em>
 * ({@link LockName#ofJob}). It guards the pause, the schedule and the rounds, and is only
 * held for a moment. Only {@link #await} blocks.
 */
public sealed interface JobStore permits EngineJobStore, NoJobStore {

	/** Returns the store behind the starter's own lock manager. */
	static JobStore of(Coordination engine) {
		return new EngineJobStore(engine);
	}

	/** Returns the substitute for an application that has replaced the lock manager. */
	static JobStore none() {
		return new NoJobStore();
	}

	/** Returns the id of this instance. */
	String instance();

	/**
	 * Returns whether leases are short, because this instance has not been admitted in
	 * the roll call yet.
	 */
	boolean grantsShortLeases();

	/**
	 * Returns whether the store is a quorum, in which a saved value may be missing on
	 * some nodes.
	 */
	boolean hasSeveralNodes();

	/**
	 * Returns whether an empty answer to a {@link #query} means that the store lacks the
	 * value.
	 */
	boolean canBeQueried();

	/** Returns how long a catch-up waits for the job's lock. */
	Duration catchUpWait();

	/** Throws an exception unless the store can keep the pause of a job. */
	void requirePauses(String job);

	/**
	 * Does some work while holding the control locks of some keys. The locks are taken in
	 * the order of their keys, which prevents deadlocks. No policy forbids these locks,
	 * and no meter counts them.
	 */
	default <T> CompletableFuture<T> locked(List<String> keys,
			Function<Function<String, Lease>, CompletableFuture<T>> work) {
		List<String> sorted = List.copyOf(new TreeSet<>(keys));
		BriefLeases held = new BriefLeases(sorted.size());
		CompletableFuture<Boolean> start = new CompletableFuture<>();
		CompletableFuture<?> acquired = start;
		for (int i = 0; i < sorted.size(); i++) {
			int index = i;
			acquired = acquired
				.thenCompose((former) -> controlLock(sorted.get(index), (lease) -> held.keep(index, lease)));
		}
		CompletableFuture<T> released = held
			.releaseAfter(acquired.thenCompose((done) -> work.apply((key) -> held.get(sorted.indexOf(key)))));
		start.complete(true);
		return released;
	}

	/**
	 * Runs code whose requests go to the store together. The code may run later and on
	 * the engine thread, so it must not block.
	 */
	void inOneBatch(Runnable requests);

	/**
	 * Starts some requests {@linkplain #inOneBatch in one batch}, and returns their
	 * result.
	 */
	default <T> CompletableFuture<T> together(Supplier<CompletableFuture<T>> requests) {
		CompletableFuture<Boolean> turn = new CompletableFuture<>();
		CompletableFuture<T> result = turn.thenCompose((begun) -> requests.get());
		inOneBatch(() -> turn.complete(true));
		return result;
	}

	/**
	 * Blocks until an answer that depends on the store is there, and throws its exception
	 * unwrapped.
	 * @throws QuorumUnavailableException if the lock engine does not answer
	 */
	<T> T await(CompletableFuture<T> answer);

	/** Passes on the control lock of one key, or fails with a {@link LockException}. */
	CompletableFuture<Void> controlLock(String key, Consumer<Lease> holder);

	/**
	 * Takes a lock for {@link BriefLeases}. It passes on the lease, or {@code null} if it
	 * gets none within the wait time.
	 */
	void tryLock(LockName lock, Duration wait, Consumer<@Nullable Lease> holder);

	/** Reads a saved value without holding its lock. */
	CompletableFuture<Optional<Checkpoint.Saved>> query(LockName lock, String key);

	/** Asks who holds a lock. The answer is empty if the holder cannot be determined. */
	CompletableFuture<Optional<OwnerReport>> owner(LockName lock);

}
