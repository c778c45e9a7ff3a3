package io.quorumlock;

import java.time.Duration;
import java.util.concurrent.CompletionStage;

import io.quorumlock.internal.LeaseScope;
import org.jspecify.annotations.Nullable;

/**
 * A lock that the caller holds. The library renews the lease in the background until you
 * release it. If the instance dies, the renewals stop, and the lock becomes free when the
 * lease time has passed.
 * <p>
 * In a Spring application, let {@code LockTemplate} or {@code @DistributedLock} acquire
 * and release the lease, because they also protect the transactions under it:
 *
 * <pre class="code">
 * lockTemplate.run(LeaseRequest.of("accounts", id), () -&gt; accounts.book(id, amount));
 * </pre>
 * <p>
 * A lease from {@link LockManager#acquire} only keeps other callers out. To fence the
 * transactions under such a lease, and to refresh the entities that were loaded before
 * it, run the work with {@code LockTemplate.runUnder}.
 * <p>
 * A lease can be <em>lost</em> before you release it, for example if the store is
 * unavailable for too long. Another instance may then acquire the lock. In long-running
 * work, call {@link #ensureHeld()} between steps, or register a callback with
 * {@link #onLost(Runnable)}. A lease that was lost or released is never held again, so
 * acquire another lease to continue.
 * <p>
 * All methods may be called from any thread.
 */
public interface Lease extends AutoCloseable {

	/**
	 * Returns the lease of the locked method or action that the calling thread is
	 * running. If locked calls are nested, this is the lease of the innermost call.
	 * <p>
	 * If the caller already held some keys of the call, the result stands for all leases
	 * that hold those keys and the new ones. It has the newest of their tokens, and is
	 * lost if any of them is lost. Extending or releasing it affects all of them.
	 * <p>
	 * If the code runs without a lock, this method returns a placeholder. That happens in
	 * a unit test, with locks disabled, and in observe mode. The placeholder's
	 * {@link #isHeld()} returns {@code false}, and its {@link #ensureHeld()} never
	 * throws. Its fencing token is 1, the lowest possible token, which never shuts a real
	 * holder out and which a fenced resource refuses once a real holder has written to
	 * it. If the application takes locks elsewhere, the library logs a warning that names
	 * the line of code which asked for the lease.
	 * <p>
	 * In a locked suspending function of Kotlin, the lease follows the coroutine and its
	 * children to every thread on which they run.
	 * @return the current lease, never {@code null}
	 */
	static Lease current() {
		return LeaseScope.current();
	}

	/**
	 * Returns the name of the lock that this lease is for.
	 * @return the lock name, with its keys
	 */
	LockName lock();

	/**
	 * Returns the fencing token of this lease. Every later holder of the lock gets a
	 * higher token. Send the token with each write, so that the resource can refuse the
	 * writes of a former holder.
	 * @return the fencing token
	 */
	FencingToken fencingToken();

	/**
	 * Returns how many callers may hold this lock at the same time. If the lock has more
	 * than one permit, its tokens cannot be used for fencing, and each permit has its own
	 * checkpoints.
	 * @return the number of {@linkplain LeaseRequest#withPermits permits} in the request
	 */
	default int permits() {
		return 1;
	}

	/**
	 * Returns whether this is a lease on a plain lock, or on one side of a read-write
	 * lock. The token of a {@link LockAccess#SHARED shared} lease cannot be used for
	 * fencing, because readers work in parallel. A shared call within an exclusive call
	 * sees the exclusive lease.
	 * @return the {@linkplain LeaseRequest#withAccess access} in the request
	 * @since 0.5.0
	 */
	default LockAccess access() {
		return LockAccess.PLAIN;
	}

	/**
	 * Returns how long this lease stays held if no further renewal succeeds.
	 * @return the remaining time, or zero if the lease is not held
	 */
	Duration remaining();

	/**
	 * Returns whether this lease is still held. The method only compares the local clock
	 * with the deadline of the lease. It neither blocks nor contacts the store, so you
	 * can call it often.
	 * @return {@code true} while no other instance can hold the lock, under the
	 * conditions in "Guarantees and limits" in the reference documentation
	 */
	boolean isHeld();

	/**
	 * Throws an exception if this lease is no longer held. Call this method before a step
	 * that must not run without the lock. The placeholder that {@link #current()} returns
	 * for code that runs without a lock never throws.
	 * @throws LeaseLostException if the lease was lost or released
	 */
	void ensureHeld();

	/**
	 * Registers a callback that runs once if this lease is lost, for example because it
	 * was not renewed in time or has exceeded its maximum hold time. Releasing the lease
	 * does not trigger the callback.
	 * <p>
	 * The callback runs on the callback executor of the lock manager. If the lease is
	 * already lost, the callback is submitted immediately.
	 * @param callback the code to run when the lease is lost
	 */
	void onLost(Runnable callback);

	/**
	 * Replaces the maximum and the minimum hold time of this lease. Both times count from
	 * this call. The fencing token stays the same, and the store is not contacted. You do
	 * not need this method to keep a lease alive, because renewal is automatic.
	 * @param maxHold the time after which the lease is given up even if it is still in
	 * use, or {@code null} for the lock manager's default
	 * @param minHold how long the lock stays taken even if it is released earlier, or
	 * {@code null} for no minimum
	 * @return {@code true} if the times were replaced, or {@code false} if the lease was
	 * already lost or released
	 * @throws IllegalArgumentException if a duration is outside the range that
	 * {@link LeaseRequest} allows
	 */
	boolean extend(@Nullable Duration maxHold, @Nullable Duration minHold);

	/**
	 * Returns a checkpoint of this lock, in which the holder can save a short string for
	 * the next holder. If the lease covers several keys, the checkpoint is stored with
	 * the first key.
	 * @param name distinguishes the checkpoint from other checkpoints of the same lock.
	 * It consists of letters, digits and {@code . _ - :}
	 * @return the checkpoint
	 * @throws IllegalArgumentException if the name has an illegal character or length
	 * @throws IllegalStateException if this lease is {@linkplain LockAccess#SHARED
	 * shared}
	 * @throws UnsupportedOperationException if an application's own implementation does
	 * not override this method
	 */
	default Checkpoint checkpoint(String name) {
		throw new UnsupportedOperationException(
				getClass().getName() + " has no checkpoints. Override checkpoint(String) in that class");
	}

	/**
	 * Releases the lock without waiting for the store. Further calls have no effect. If
	 * the store does not confirm the release, the library repeats it in the background.
	 * If {@code LockTemplate.runUnder} has used this lease in a transaction that is still
	 * open, the release can be left to the end of that transaction.
	 * @return a stage that completes when the store has confirmed the release, or when
	 * waiting for the confirmation has timed out. It never completes exceptionally
	 */
	CompletionStage<Void> release();

	/**
	 * Releases the lock, and blocks until the stage of {@link #release()} is complete.
	 * That usually takes one round trip. If the store does not answer, the wait ends
	 * after {@code lock.store-timeout}. Further calls have no effect. This method throws
	 * no exception, even if the lease was lost.
	 */
	@Override
	void close();

}
