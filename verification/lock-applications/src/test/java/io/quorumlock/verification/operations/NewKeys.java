package io.quorumlock.verification.operations;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.testkit.junit.RealTime;
import io.quorumlock.time.Ticker;

/** An application that holds one lock, and takes up to 100 new keys a second. */
@RealTime
final class NewKeys implements AutoCloseable {

	private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

	private final AtomicLong failures = new AtomicLong();

	private final BlockingQueue<Long> durations = new LinkedBlockingQueue<>();

	private final LockManager manager;

	private final Lease held;

	@SuppressWarnings("FutureReturnValueIgnored")
	NewKeys(LockManager manager) throws InterruptedException {
		this.manager = manager;
		// Sorts behind all other names
		this.held = manager.acquire(LeaseRequest.of("report").withWaitTime(Duration.ofMinutes(2)));
		this.thread.scheduleAtFixedRate(this::call, 0, 10, TimeUnit.MILLISECONDS);
	}

	private void call() {
		long began = Ticker.system().nanos();
		this.manager.acquireAsync(LeaseRequest.of("load", UUID.randomUUID().toString()))
			.thenCompose(Lease::release)
			.handle((done, failure) -> (failure != null) ? this.failures.incrementAndGet() : 0)
			.toCompletableFuture()
			.join();
		this.durations.add(Ticker.system().nanos() - began);
	}

	long failures() {
		return this.failures.get();
	}

	boolean stillHolds() {
		return this.held.isHeld();
	}

	/** Describes the calls, and begins to count again. */
	String takeSummary() {
		List<Long> nanos = new ArrayList<>();
		this.durations.drainTo(nanos);
		Collections.sort(nanos);
		return "%d calls, %d failed, 99 %% took at most %d ms, the longest took %d ms, the held lock is %s".formatted(
				nanos.size(), this.failures.getAndSet(0), millisAt(nanos, 99), millisAt(nanos, 100),
				stillHolds() ? "kept" : "LOST");
	}

	private static long millisAt(List<Long> sortedNanos, int percent) {
		return sortedNanos.isEmpty() ? 0 : sortedNanos.get((sortedNanos.size() - 1) * percent / 100) / 1_000_000;
	}

	@Override
	public void close() {
		this.thread.shutdown();
		this.held.close();
	}

}
