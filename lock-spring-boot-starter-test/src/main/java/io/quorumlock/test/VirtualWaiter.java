package io.quorumlock.test;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import io.quorumlock.quorum.acquire.AcquireResult;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.quorum.engine.Waiter;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.time.Waits;

/**
 * Advances virtual time while a thread waits, so that the wait ends at once. If another
 * thread of the application holds the lock, it waits in real time instead, so that the
 * other thread has a chance to finish.
 */
final class VirtualWaiter implements Waiter {

	private final VirtualTime time;

	private final LockEngine engine;

	private final JobLeases jobs;

	private final Map<Lease, Thread> holders = new WeakHashMap<>();

	VirtualWaiter(VirtualTime time, LockEngine engine, JobLeases jobs) {
		this.time = time;
		this.engine = engine;
		this.jobs = jobs;
	}

	@Override
	public AcquireResult await(LeaseRequest request, Duration wait, Supplier<CompletableFuture<AcquireResult>> start)
			throws InterruptedException, ExecutionException {
		LockName lock = request.lock();
		// A real wait always blocks for a moment, and so notices a pending interrupt
		if (Thread.interrupted()) {
			throw new InterruptedException();
		}
		this.time.lock();
		try {
			this.jobs.requesting(lock);
			// Whether readers are in the caller's way shows only after it has asked
			long timeout = awaitThreads(lock, wait.toNanos(), () -> isOnlyRead(lock));
			CompletableFuture<AcquireResult> result = start.get();
			timeout = awaitThreads(lock, timeout, result::isDone);
			while (!result.isDone()) {
				if (!this.time.step()) {
					throw new IllegalStateException("The wait for lock '" + lock + "' would never end");
				}
				// The lock may be granted while another thread advances the time
				timeout = awaitThreads(lock, timeout, result::isDone);
			}
			AcquireResult outcome = Waits.get(result);
			if (outcome instanceof AcquireResult.Acquired acquired) {
				this.holders.put(acquired.lease(), Thread.currentThread());
				this.jobs.acquired(acquired.lease());
			}
			return outcome;
		}
		finally {
			this.time.unlock();
		}
	}

	private long awaitThreads(LockName lock, long timeout, BooleanSupplier over) throws InterruptedException {
		return this.time.awaitWhile(() -> !over.getAsBoolean() && isHeldByAnotherThread(lock), timeout);
	}

	private List<CallerLease> leasesOn(LockName lock) {
		return this.engine.monitor().leases().stream().filter((lease) -> conflictsWith(lease.lock(), lock)).toList();
	}

	private boolean isOnlyRead(LockName lock) {
		return leasesOn(lock).stream().allMatch((lease) -> lease.access() == LockAccess.SHARED);
	}

	private boolean isHeldByAnotherThread(LockName lock) {
		List<CallerLease> barring = leasesOn(lock);
		return !barring.isEmpty()
				&& barring.stream().noneMatch((lease) -> this.holders.get(lease) == Thread.currentThread());
	}

	/** Returns whether holding the first lock blocks a request for the second lock. */
	static boolean conflictsWith(LockName held, LockName wanted) {
		return held.name().equals(wanted.name()) && held.scope() == wanted.scope() && (held.keys().isEmpty()
				? wanted.keys().isEmpty() : held.keys().stream().anyMatch(wanted.keys()::contains));
	}

}
