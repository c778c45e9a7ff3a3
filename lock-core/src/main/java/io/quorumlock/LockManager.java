package io.quorumlock;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

import kotlin.internal.LowPriorityInOverloadResolution;
import org.jspecify.annotations.Nullable;

/**
 * Acquires leases on locks. At most one holder believes it holds a lock, within the
 * documented clock assumptions. Thread-safe. The blocking methods block the calling
 * thread, which may be virtual; the stages complete on the callback executor of the
 * manager. If a request breaks the policy of the application, all methods throw
 * {@link LockPolicyException} at once, before any node is asked.
 */
public interface LockManager {

	/**
	 * Attempts once, without waiting for a holder to finish.
	 * @param request what to lock; its wait time is not used
	 * @return the lease, or empty if another caller holds the lock
	 * @throws QuorumUnavailableException if too few nodes could be asked
	 * @throws InterruptedException if interrupted; nothing is held then
	 */
	Optional<Lease> tryAcquire(LeaseRequest request) throws InterruptedException;

	/**
	 * Acquires, waiting for at most the wait time of the request.
	 * @param request what to lock
	 * @return the lease
	 * @throws LockNotAcquiredException if another caller held the lock until the wait
	 * ended
	 * @throws QuorumUnavailableException if too few nodes could be asked until the wait
	 * ended
	 * @throws InterruptedException if interrupted; nothing is held then
	 */
	Lease acquire(LeaseRequest request) throws InterruptedException;

	/**
	 * Acquires the lock, runs the action and releases the lock. If the calling thread
	 * already runs another action with the same lock, both share one lease, which is
	 * released when the outer action ends.
	 * @param request what to lock
	 * @param action what to run with the lock held
	 * @param <T> what the action returns
	 * @param <E> what the action throws
	 * @return what the action returned
	 * @throws E what the action threw, unchanged
	 * @throws LockNotAcquiredException if another caller held the lock until the wait
	 * ended
	 * @throws QuorumUnavailableException if too few nodes could be asked until the wait
	 * ended
	 * @throws LeaseLostException if the lease was lost before the action returned; its
	 * result is discarded
	 * @throws InterruptedException if interrupted while waiting; nothing is held then
	 */
	// Kotlin cannot infer E, so it has to prefer the overload below
	@LowPriorityInOverloadResolution
	@SuppressWarnings("overloads")
	<T extends @Nullable Object, E extends Exception> T execute(LeaseRequest request, LockedAction<T, E> action)
			throws E, InterruptedException;

	/**
	 * The variant of {@link #execute(LeaseRequest, LockedAction)} that Kotlin chooses, so
	 * that <code>execute(request) { … }</code> needs no type arguments. The Java compiler
	 * chooses the other variant for every lambda, because it is more specific. This
	 * method blocks: in a coroutine, call {@code executeAndAwait} instead.
	 * @param request what to lock
	 * @param action what to run with the lock held
	 * @param <T> what the action returns
	 * @return what the action returned
	 * @throws Exception what the other variant throws
	 * @since 0.4.0
	 */
	@SuppressWarnings("overloads")
	default <T extends @Nullable Object> T execute(LeaseRequest request, LeaseAction<T> action) throws Exception {
		LockedAction<T, Exception> checked = action::run;
		return execute(request, checked);
	}

	/**
	 * The asynchronous variant of {@link #tryAcquire}. Cancelling the stage's future, or
	 * completing it in another way, cancels the attempt.
	 * @param request what to lock; its wait time is not used
	 * @return completes with the lease, or empty if another caller holds the lock, or
	 * with {@link QuorumUnavailableException}
	 */
	CompletionStage<Optional<Lease>> tryAcquireAsync(LeaseRequest request);

	/**
	 * The asynchronous variant of {@link #acquire}. Cancelling the stage's future, or
	 * completing it in another way, cancels the wait.
	 * @param request what to lock
	 * @return completes with the lease or with one of the exceptions of {@link #acquire}
	 */
	CompletionStage<Lease> acquireAsync(LeaseRequest request);

	/**
	 * The asynchronous variant of {@link #execute}: the lock is held until the stage that
	 * the action returns is complete. Cancelling the returned future ends the wait for
	 * the lock, but does not cancel an action that has begun, nor release its lock.
	 * @param request what to lock
	 * @param action called on the callback executor with the lock held
	 * @param <T> what the action's stage completes with
	 * @return completes as the action's stage does, or with one of the exceptions of
	 * {@link #execute}
	 */
	<T extends @Nullable Object> CompletionStage<T> executeAsync(LeaseRequest request,
			Function<Lease, ? extends CompletionStage<T>> action);

	/**
	 * Checks the health of every node.
	 * @return completes with the answers that came within the timeout, never
	 * exceptionally
	 */
	CompletionStage<QuorumHealth> health();

}
