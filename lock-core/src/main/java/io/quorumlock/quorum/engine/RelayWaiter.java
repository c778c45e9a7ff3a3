package io.quorumlock.quorum.engine;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.lease.EngineAnswers;
import io.quorumlock.time.Timers;
import io.quorumlock.time.Waits;

/**
 * Blocks the threads of callers, and lets them wake each other in a relay. One answer of
 * a node may grant the locks of many callers. If the engine thread woke them all, they
 * would take its processor while the node sits idle. The engine thread therefore wakes
 * only a few callers, and each of them wakes the next caller.
 */
public final class RelayWaiter implements Waiter {

	/**
	 * The time after which the engine thread wakes all remaining callers. The relay can
	 * stall, because a woken virtual thread may find no carrier thread.
	 */
	private static final long TIMEOUT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	/** The callers that have their result and have not been woken yet. */
	private final Queue<CompletableFuture<Void>> served = new ConcurrentLinkedQueue<>();

	private final EngineAnswers answers;

	private final LimitedWait sleep;

	private final Timers timers;

	private final int atOnce;

	/** Whether a wake-up is queued. Only the engine thread uses this field. */
	private boolean starting;

	/**
	 * Whether the timer that wakes all callers is set. Only the engine thread uses it.
	 */
	private boolean hasTimer;

	/** Creates a waiter that wakes enough callers at once to keep all processors busy. */
	public RelayWaiter(EngineAnswers answers) {
		this(answers, 2 * Runtime.getRuntime().availableProcessors());
	}

	RelayWaiter(EngineAnswers answers, int atOnce) {
		this(answers, atOnce, answers::await);
	}

	RelayWaiter(EngineAnswers answers, int atOnce, LimitedWait sleep) {
		this.answers = answers;
		this.sleep = sleep;
		this.timers = answers.thread().timers();
		this.atOnce = atOnce;
		this.timers.breakdown().onBreakdown(() -> wake(Integer.MAX_VALUE));
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored")
	public AcquireResult await(LeaseRequest request, Duration wait, Supplier<CompletableFuture<AcquireResult>> start)
			throws InterruptedException, ExecutionException {
		CompletableFuture<AcquireResult> result = start.get();
		if (!result.isDone()) {
			long since = this.answers.thread().nanos();
			CompletableFuture<Void> woken = new CompletableFuture<>();
			result.whenComplete((outcome, failure) -> wakeSoon(woken));
			try {
				if (!this.sleep.await(woken, this.answers.timeFor(request, wait)) && !result.isDone()) {
					throw this.answers.notAcquired(request.lock(), since);
				}
			}
			finally {
				// A caller that was woken wakes the next caller. A caller that has given
				// up completes its own future, so that the relay skips it.
				if (!woken.complete(null)) {
					wake(1);
				}
			}
		}
		return Waits.get(result);
	}

	private void wakeSoon(CompletableFuture<Void> caller) {
		if (!this.timers.inThread() || this.timers.breakdown().hasOccurred()) {
			caller.complete(null);
			return;
		}
		this.served.add(caller);
		if (!this.starting) {
			// Wake the callers after the rest of this answer has been handled, or at once
			// if the engine has ended
			this.starting = this.timers.later(this::start);
			if (!this.starting) {
				wake(Integer.MAX_VALUE);
			}
		}
	}

	private void start() {
		this.starting = false;
		wake(this.atOnce);
		if (!this.hasTimer && !this.served.isEmpty()) {
			this.hasTimer = true;
			this.timers.schedule(TIMEOUT_NANOS, () -> {
				this.hasTimer = false;
				wake(Integer.MAX_VALUE);
			});
		}
	}

	private void wake(int most) {
		CompletableFuture<Void> next;
		int woken = 0;
		while (woken < most && (next = this.served.poll()) != null) {
			woken += next.complete(null) ? 1 : 0;
		}
	}

	/** The way in which a caller waits until it is woken. */
	@FunctionalInterface
	interface LimitedWait {

		/** Returns whether the caller was woken in time. */
		boolean await(CompletableFuture<?> woken, Duration time) throws InterruptedException;

	}

}
