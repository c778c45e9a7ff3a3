package io.quorumlock.kotlin;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.spring.coroutine.SuspendingExecution;
import kotlin.Metadata;
import kotlin.coroutines.Continuation;
import kotlin.jvm.functions.Function3;
import kotlinx.coroutines.CoroutineScope;
import org.jspecify.annotations.Nullable;

/**
 * Kotlin extension functions for {@link LockManager}. The class is written in Java, and
 * Kotlin code sees it as this declaration: <pre>
 * suspend fun &lt;T&gt; LockManager.executeAndAwait(
 *     request: LeaseRequest, action: suspend CoroutineScope.(Lease) -&gt; T): T
 * </pre>
 *
 * @since 0.4.0
 */
// The metadata and META-INF/quorum-lock.kotlin_module are what Kotlin 1.9 generates for
// that declaration. The section "Kotlin" of architecture.adoc says how to renew them.
@Metadata(mv = { 1, 9, 0 }, k = 2, xi = 48,
		d1 = "\u0000,\n\u0002\b\u0002\n\u0002\u0018\u0002\n\u0000\n\u0002\u0018\u0002\n\u0000\n\u0002"
				+ "\u0018\u0002\n\u0002\u0018\u0002\n\u0002\u0018\u0002\n\u0002\u0018\u0002\n\u0002\u0010"
				+ "\u0000\n\u0002\u0018\u0002\n\u0002\b\u0002\u001aO\u0010\u0000\u001a\u0002H\u0001\"\u0004\b"
				+ "\u0000\u0010\u0001*\u00020\u00022\u0006\u0010\u0003\u001a\u00020\u00042-\u0010\u0005\u001a"
				+ ")\b\u0001\u0012\u0004\u0012\u00020\u0007\u0012\u0004\u0012\u00020\b\u0012\n\u0012\b\u0012"
				+ "\u0004\u0012\u0002H\u00010\t\u0012\u0006\u0012\u0004\u0018\u00010\n0\u0006¢\u0006\u0002\b"
				+ "\u000bH\u0086@¢\u0006\u0002\u0010\f¨\u0006\r",
		d2 = { "executeAndAwait", "T", "Lio/quorumlock/LockManager;", "request", "Lio/quorumlock/LeaseRequest;",
				"action", "Lkotlin/Function3;", "Lkotlinx/coroutines/CoroutineScope;", "Lio/quorumlock/Lease;",
				"Lkotlin/coroutines/Continuation;", "", "Lkotlin/ExtensionFunctionType;",
				"(Lio/quorumlock/LockManager;Lio/quorumlock/LeaseRequest;Lkotlin/jvm/functions/Function3;"
						+ "Lkotlin/coroutines/Continuation;)Ljava/lang/Object;",
				"quorum-lock" })
public final class LockManagerExtensions {

	private LockManagerExtensions() {
	}

	/**
	 * Runs a suspending action with a lock held, as {@link LockManager#execute} does for
	 * a blocking action. The function acquires the lock without blocking a thread. It
	 * releases the lock when the action and its child coroutines have ended.
	 * {@link Lease#current()} works in the action and in its child coroutines. If the
	 * calling coroutine already holds the lock, the action shares that lease.
	 * <p>
	 * If you cancel the calling coroutine, the wait for the lock ends, or the action is
	 * cancelled. If the lease is lost, the action is cancelled and the caller gets a
	 * {@link io.quorumlock.LeaseLostException}.
	 * @param locks the lock manager, which is the receiver in Kotlin
	 * @param request the lock to acquire, with its options
	 * @param action the code to run with the lock held
	 * @param continuation the calling coroutine, which Kotlin supplies
	 * @param <T> the type of the action's result
	 * @return the result of the action
	 * @throws io.quorumlock.LockNotAcquiredException if another caller still held the
	 * lock at the end of the wait time
	 * @throws io.quorumlock.QuorumUnavailableException if the store was unavailable
	 */
	public static <T extends @Nullable Object> @Nullable Object executeAndAwait(LockManager locks, LeaseRequest request,
			Function3<? super CoroutineScope, ? super Lease, ? super Continuation<? super T>, ?> action,
			Continuation<? super T> continuation) {
		return SuspendingExecution.start(locks, request, action, continuation);
	}

}
