package io.quorumlock.spring.coroutine;

import java.util.List;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.internal.SharedLease;
import kotlin.Unit;
import kotlin.coroutines.AbstractCoroutineContextElement;
import kotlin.coroutines.ContinuationInterceptor;
import kotlin.coroutines.CoroutineContext;
import kotlinx.coroutines.CoroutineDispatcher;
import kotlinx.coroutines.Job;
import kotlinx.coroutines.ThreadContextElement;
import org.jspecify.annotations.Nullable;

/**
 * The element of a coroutine context that binds the leases of one locked call to each
 * thread on which the coroutine resumes. Child coroutines inherit it, and a nested locked
 * call replaces it with an element that has one more lease.
 */
public final class LeaseElement extends AbstractCoroutineContextElement implements ThreadContextElement<ThreadBinding> {

	private static final CoroutineContext.Key<LeaseElement> KEY = new CoroutineContext.Key<>() {
	};

	private final CarriedLeases leases;

	private final @Nullable Job caller;

	/**
	 * The job of the locked call. It is the first coroutine, other than the caller, that
	 * ran with this element.
	 */
	private volatile @Nullable Job job;

	public LeaseElement(CarriedLeases leases, CoroutineContext caller) {
		super(KEY);
		this.leases = leases;
		this.caller = caller.get(Job.Key);
	}

	/**
	 * Returns the leases of a coroutine that is making a call on this thread.
	 * <p>
	 * If its context has no element, the coroutine may be running inside a blocking
	 * locked call, as with {@code runBlocking}, so it gets the leases of the thread. A
	 * coroutine that needs no dispatch may have been resumed in the middle of an
	 * unrelated coroutine. It therefore gets only the leases of blocking calls.
	 */
	public static CarriedLeases leasesOf(CoroutineContext caller) {
		LeaseElement element = caller.get(KEY);
		if (element != null) {
			return element.leases;
		}
		boolean dispatched = caller.get(ContinuationInterceptor.Key) instanceof CoroutineDispatcher dispatcher
				&& dispatcher.isDispatchNeeded(caller);
		return dispatched ? CarriedLeases.ofThread() : CarriedLeases.ofBlockingCalls();
	}

	@Override
	public ThreadBinding updateThreadContext(CoroutineContext context) {
		Job running = context.get(Job.Key);
		if (this.job == null && running != this.caller) {
			this.job = running;
		}
		Job call = this.job;
		// A coroutine that outlives the call still sees the lease, so that it can tell
		// that the lease was released
		if (call == null || running == null || call.isCompleted()) {
			return ThreadBinding.open(this.leases);
		}
		return ThreadBinding.open(this.leases, () -> call.isCompleted() && running.isCompleted());
	}

	@Override
	public void restoreThreadContext(CoroutineContext context, ThreadBinding binding) {
		binding.close();
	}

	/**
	 * Keeps all leases until the coroutine of the call has ended. Spring does not wait
	 * for a coroutine that it cancels, although the code runs on until it next suspends,
	 * and then runs its {@code finally} blocks.
	 * @return completes when the coroutine has ended, or at once if it never began
	 */
	public CompletableFuture<?> holdUntilEnd() {
		Job running = this.job;
		if (running == null || running.isCompleted()) {
			return CompletableFuture.completedFuture(null);
		}
		List<SharedLease> joined = this.leases.outermostFirst().stream().filter(SharedLease::join).toList();
		CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
		running.invokeOnCompletion((failure) -> {
			try {
				joined.forEach(SharedLease::leave);
			}
			finally {
				ended.complete(null);
			}
			return Unit.INSTANCE;
		});
		return ended;
	}

}
