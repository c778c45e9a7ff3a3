package io.quorumlock;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

import org.jspecify.annotations.Nullable;

/**
 * A lock that is held for as long as it is renewed. A lease that was lost or released
 * never comes back: acquire a new one. All methods may be called from any thread.
 */
public interface Lease extends AutoCloseable {

	/**
	 * The lease under which the calling thread runs the innermost locked invocation. If
	 * the invocation runs without a lock, as in a unit test, with locks disabled, or in
	 * observe mode, this is a lease that is not held: {@link #isHeld()} is {@code false},
	 * {@link #ensureHeld()} never throws, and the token is 1, which a resource refuses
	 * after a holder has written to it.
	 * <p>
	 * In a locked suspending function of Kotlin, the lease follows the coroutine and its
	 * children to every thread on which they run.
	 * @return the lease
	 */
	static Lease current() {
		return LeaseScope.current();
	}

	/**
	 * The lock.
	 * @return the lock name
	 */
	LockName lock();

	/**
	 * The fencing token. Every later holder gets a higher one, so send it with each
	 * write.
	 * @return the fencing token of this lease
	 */
	FencingToken fencingToken();

	/**
	 * How many may hold the lock at a time. With more than one, the token fences nothing,
	 * and each permit has checkpoints of its own.
	 * @return the {@linkplain LeaseRequest#withPermits permits} that were requested
	 */
	default int permits() {
		return 1;
	}

	/**
	 * How long this lease is still held if no further renewal succeeds.
	 * @return the time left, zero if the lease is not held
	 */
	Duration remaining();

	/**
	 * Whether this lease is held now. Compares the clock with the deadline, without
	 * blocking or asking a node.
	 * @return {@code true} while no other instance can hold the lock, within the
	 * documented clock assumptions
	 */
	boolean isHeld();

	/**
	 * Checks that this lease is held now. The {@linkplain #current() current} lease of an
	 * invocation that runs without a lock never throws.
	 * @throws LeaseLostException if it is not
	 */
	void ensureHeld();

	/**
	 * Calls back once if this lease is lost: not renewed in time or held longer than
	 * allowed. Never called for a lease that was released. The callback runs on a thread
	 * of the lock manager's callback executor, at once if the lease was lost before.
	 * @param callback what to run
	 */
	void onLost(Runnable callback);

	/**
	 * Sets new limits for the hold, counted from now, which replace all earlier ones. The
	 * lease and its token stay the same, and no node is asked.
	 * @param maxHold the time after which the lease is given up even if it is still in
	 * use, {@code null} for the manager's default
	 * @param minHold how long the lock stays taken even if it is released earlier,
	 * {@code null} for no limit
	 * @return {@code false} if the lease was lost or released before, in which case
	 * nothing changes
	 * @throws IllegalArgumentException if a duration is out of the range that a
	 * {@link LeaseRequest} has
	 */
	boolean extend(@Nullable Duration maxHold, @Nullable Duration minHold);

	/**
	 * A short text that this holder leaves for the next one. A lease on several keys
	 * keeps it with the first.
	 * @param name tells it from other checkpoints of the same lock; made of letters,
	 * digits and {@code . _ - :}
	 * @return the checkpoint
	 * @throws IllegalArgumentException if the name has an illegal character or length
	 */
	Checkpoint checkpoint(String name);

	/**
	 * Releases the lock without waiting for the nodes. A second call changes nothing.
	 * @return completes when a quorum of nodes has confirmed the release, or the others
	 * have timed out; unconfirmed releases are repeated in the background. Never
	 * completes exceptionally
	 */
	CompletionStage<Void> release();

	/**
	 * Releases the lock and blocks until {@link #release()} is complete: one round trip,
	 * at most a few node timeouts. A second call changes nothing. Throws nothing.
	 */
	@Override
	void close();

}
