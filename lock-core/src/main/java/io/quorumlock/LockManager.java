package io.quorumlock;

import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

import kotlin.internal.LowPriorityInOverloadResolution;
import org.jspecify.annotations.Nullable;

/**
 * Acquires distributed locks. Only one caller holds a lock at a time, across all
 * instances of the application. The exact conditions are in "Guarantees and limits" in
 * the reference documentation.
 * <p>
 * In a Spring application, prefer {@code LockTemplate}, which protects a block of code as
 * {@code @DistributedLock} protects a method. This interface is the level below. A lease
 * from {@link #acquire} or {@link #tryAcquire} can be passed to another thread, so the
 * library neither fences the transactions under it nor refreshes entities. It logs a
 * warning if updates can be lost for that reason. Unlike the template, the lock manager
 * ignores {@code lock.mode} and {@code lock.locks}, and its bean does not exist with
 * {@code lock.enabled=false}.
 * <p>
 * Without the template, the simplest way to use a lock is {@code execute}, which also
 * releases it:
 *
 * <pre class="code">
 * LeaseRequest request = LeaseRequest.of("orders", orderId);
 * Receipt receipt = lockManager.execute(request, (lease) -&gt; ship(orderId));
 * </pre>
 * <p>
 * Implementations are thread-safe, and the blocking methods may be called on virtual
 * threads. The stages that the asynchronous methods return complete on the lock manager's
 * callback executor.
 * <p>
 * If a request violates the application's lock policy ({@code lock.policy.*}), every
 * method throws a {@link LockPolicyException} immediately, without contacting the store.
 */
public interface LockManager {

	/**
	 * Tries once to acquire a lock, and does not wait if the lock is taken. The caller
	 * must release the returned lease.
	 * @param request the lock to acquire. The wait time of the request is ignored
	 * @return the lease, or empty if another caller holds the lock
	 * @throws QuorumUnavailableException if the store is unavailable
	 * @throws InterruptedException if the thread is interrupted, in which case it does
	 * not hold the lock
	 */
	Optional<Lease> tryAcquire(LeaseRequest request) throws InterruptedException;

	/**
	 * Acquires a lock. If the lock is taken, the call waits for at most the wait time of
	 * the request. The caller must release the returned lease, typically with
	 * try-with-resources.
	 * @param request the lock to acquire
	 * @return the lease
	 * @throws LockNotAcquiredException if another caller still holds the lock when the
	 * wait time ends
	 * @throws QuorumUnavailableException if the store is still unavailable when the wait
	 * time ends
	 * @throws InterruptedException if the thread is interrupted, in which case it does
	 * not hold the lock
	 */
	Lease acquire(LeaseRequest request) throws InterruptedException;

	/**
	 * Acquires a lock, runs an action, and releases the lock.
	 * <p>
	 * This method is reentrant. If the calling thread is already running an action with
	 * the same lock, both actions share one lease, which is released when the outer
	 * action ends. If the thread holds only some keys of the request, this method
	 * acquires only the missing keys.
	 * @param request the lock to acquire
	 * @param action the action to run while the lock is held
	 * @param <T> the type of the action's result
	 * @param <E> the type of the checked exception that the action may throw
	 * @return the result of the action
	 * @throws E if the action throws it. The exception is not wrapped
	 * @throws LockNotAcquiredException if another caller still holds the lock when the
	 * wait time ends
	 * @throws QuorumUnavailableException if the store is still unavailable when the wait
	 * time ends
	 * @throws LeaseLostException if the lease was lost before the action returned. The
	 * result of the action is then discarded
	 * @throws InterruptedException if the thread is interrupted while it waits, in which
	 * case it does not hold the lock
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
	 * @param request the lock to acquire
	 * @param action the action to run while the lock is held
	 * @param <T> the type of the action's result
	 * @return the result of the action
	 * @throws Exception in the same cases as the other variant
	 * @since 0.4.0
	 */
	@SuppressWarnings("overloads")
	default <T extends @Nullable Object> T execute(LeaseRequest request, LeaseAction<T> action) throws Exception {
		LockedAction<T, Exception> checked = action::run;
		return execute(request, checked);
	}

	/**
	 * The asynchronous variant of {@link #tryAcquire}. To cancel the attempt, cancel the
	 * stage's future, or complete that future in any other way.
	 * @param request the lock to acquire. The wait time of the request is ignored
	 * @return a stage that completes with the lease, or with an empty result if another
	 * caller holds the lock. It fails with a {@link QuorumUnavailableException} if the
	 * store is unavailable
	 */
	CompletionStage<Optional<Lease>> tryAcquireAsync(LeaseRequest request);

	/**
	 * The asynchronous variant of {@link #acquire}. To stop waiting, cancel the stage's
	 * future, or complete that future in any other way.
	 * @param request the lock to acquire
	 * @return a stage that completes with the lease, or with one of the exceptions of
	 * {@link #acquire}
	 */
	CompletionStage<Lease> acquireAsync(LeaseRequest request);

	/**
	 * Acquires a lock without blocking, calls an action, and holds the lock until the
	 * stage that the action returns is complete.
	 * <p>
	 * Unlike {@link #execute}, this method does not bind the lease to a thread:
	 * <ul>
	 * <li><strong>It is not reentrant.</strong> If the caller already holds the lock,
	 * this method waits for the lock like any other caller. So does a call that the
	 * action makes for the same lock. If the holder waits for such a call, the call fails
	 * with a {@link LockNotAcquiredException} when its wait time ends.
	 * <li>{@link Lease#current()} does not return this lease. Use the lease that is
	 * passed to the action.
	 * <li><strong>The action's transactions are not fenced with this lease</strong>, so
	 * they can commit after the lease was lost. To have them fenced, pass the lease to
	 * {@code LockTemplate.runUnder} on a thread that may block.
	 * </ul>
	 * <p>
	 * Cancelling the returned future stops the wait for the lock. If the action has
	 * already started, cancelling neither stops the action nor releases its lock.
	 * @param request the lock to acquire
	 * @param action the action, which is called while the lock is held. It usually runs
	 * on the callback executor, but may run on the calling thread if the lock is granted
	 * at once
	 * @param <T> the type of the action's result
	 * @return a stage that completes like the action's stage, or with one of the
	 * exceptions of {@link #execute}
	 */
	<T extends @Nullable Object> CompletionStage<T> executeAsync(LeaseRequest request,
			Function<Lease, ? extends CompletionStage<T>> action);

	/**
	 * Checks whether the store can grant locks, by sending a request to each of its
	 * servers.
	 * @return a stage that completes when every server has answered or timed out. It
	 * never completes exceptionally
	 */
	CompletionStage<QuorumHealth> health();

}
