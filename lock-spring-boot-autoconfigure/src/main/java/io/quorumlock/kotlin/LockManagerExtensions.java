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
 * The extension functions of {@link LockManager}. Kotlin sees this declaration: <pre>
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
	 * The suspending variant of {@link LockManager#execute}. It acquires the lock without
	 * blocking a thread, runs the action, and releases the lock when the action and its
	 * child coroutines have ended. {@link Lease#current()} finds the lease in all of
	 * them. If the calling coroutine already holds the lock, both share one lease.
	 * <p>
	 * Cancelling the caller ends the wait, or cancels the action. If the lease is lost,
	 * the action is cancelled and the caller gets a
	 * {@link io.quorumlock.LeaseLostException}.
	 * @param locks the lock manager, which is the receiver in Kotlin
	 * @param request what to lock
	 * @param action what to run with the lock held
	 * @param continuation the calling coroutine, which Kotlin supplies
	 * @param <T> what the action returns
	 * @return what the action returned
	 * @throws io.quorumlock.LockNotAcquiredException if another caller held the lock
	 * until the wait ended
	 * @throws io.quorumlock.QuorumUnavailableException if too few nodes could be asked
	 * until the wait ended
	 */
	public static <T extends @Nullable Object> @Nullable Object executeAndAwait(LockManager locks, LeaseRequest request,
			Function3<? super CoroutineScope, ? super Lease, ? super Continuation<? super T>, ?> action,
			Continuation<? super T> continuation) {
		return SuspendingExecution.start(locks, request, action, continuation);
	}

}
