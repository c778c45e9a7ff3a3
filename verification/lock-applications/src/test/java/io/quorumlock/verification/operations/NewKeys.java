package io.quorumlock.verification.operations;

import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockManager;
import io.quorumlock.testkit.junit.RealTime;

/** An application that holds one lock, and takes up to 100 new keys a second. */
@RealTime
final class NewKeys implements AutoCloseable {

	private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();

	private final AtomicLong failures = new AtomicLong();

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
		this.manager.acquireAsync(LeaseRequest.of("load", UUID.randomUUID().toString()))
			.thenCompose(Lease::release)
			.handle((done, failure) -> (failure != null) ? this.failures.incrementAndGet() : 0)
			.toCompletableFuture()
			.join();
	}

	long failures() {
		return this.failures.get();
	}

	boolean stillHolds() {
		return this.held.isHeld();
	}

	@Override
	public void close() {
		this.thread.shutdown();
		this.held.close();
	}

}
