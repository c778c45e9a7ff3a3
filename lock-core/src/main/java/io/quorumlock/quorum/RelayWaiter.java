package io.quorumlock.quorum;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

import io.quorumlock.LockName;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.time.Timers;

/**
 * Blocks threads, and lets them wake each other. One answer of a node may serve many.
 * Were the engine to wake them all, they would take its processor while the node waits
 * for work. So it wakes a few, and each of them wakes the next.
 */
final class RelayWaiter implements Waiter {

	/** Then the engine wakes all: a virtual thread may find no carrier to run on. */
	private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private final Queue<CompletableFuture<Void>> served = new ConcurrentLinkedQueue<>();

	private final Timers timers;

	private final int atOnce;

	/** Like the next one, for the engine's thread only. */
	private boolean starting;

	private boolean watching;

	/** Wakes enough at once to keep all processors busy. */
	RelayWaiter(Timers timers) {
		this(timers, 2 * Runtime.getRuntime().availableProcessors());
	}

	RelayWaiter(Timers timers, int atOnce) {
		this.timers = timers;
		this.atOnce = atOnce;
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored")
	public AcquireResult await(LockName lock, Duration wait, Supplier<CompletableFuture<AcquireResult>> start)
			throws InterruptedException, ExecutionException {
		CompletableFuture<AcquireResult> result = start.get();
		if (!result.isDone()) {
			CompletableFuture<Void> woken = new CompletableFuture<>();
			result.whenComplete((outcome, failure) -> wakeSoon(woken));
			try {
				woken.get();
			}
			finally {
				// If it was interrupted before its turn, it is skipped
				if (!woken.complete(null)) {
					wake(1);
				}
			}
		}
		return result.get();
	}

	private void wakeSoon(CompletableFuture<Void> caller) {
		if (!this.timers.inThread()) {
			caller.complete(null);
			return;
		}
		this.served.add(caller);
		if (!this.starting) {
			// After the rest of this answer, unless the engine ends
			this.starting = this.timers.later(this::start);
			if (!this.starting) {
				wake(Integer.MAX_VALUE);
			}
		}
	}

	private void start() {
		this.starting = false;
		wake(this.atOnce);
		if (!this.watching && !this.served.isEmpty()) {
			this.watching = true;
			this.timers.schedule(PATIENCE_NANOS, () -> {
				this.watching = false;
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

}
