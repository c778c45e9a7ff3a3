package com.example.names;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongUnaryOperator;

import io.quorumlock.testkit.junit.RealTime;

/**
 * The load of one instance. All processes on Linux share the monotonic clock, so the
 * instances ask for the same order at the same moment, ten times a second. Two servers
 * behind one name then give the lock to two of them. A second thread always asks for one
 * busy order, which is handed from instance to instance.
 */
@RealTime
final class Customers implements AutoCloseable {

	private static final long ROUND_NANOS = Duration.ofMillis(100).toNanos();

	/** The orders come round again, so that their tokens can be compared. */
	private static final int ORDERS = 10;

	private static final long BUSY_ORDER = ORDERS;

	private final Till till;

	private final Reporter reporter;

	private final List<CompletableFuture<Void>> threads;

	private volatile boolean isClosed;

	Customers(Till till, Reporter reporter) {
		this.till = till;
		this.reporter = reporter;
		this.threads = List.of(start(0, (round) -> Math.floorMod(round, ORDERS)),
				start(ROUND_NANOS / 2, (round) -> BUSY_ORDER));
	}

	private CompletableFuture<Void> start(long offsetNanos, LongUnaryOperator orderOfRound) {
		return CompletableFuture.runAsync(() -> {
			while (!this.isClosed) {
				long round = Math.floorDiv(System.nanoTime() - offsetNanos, ROUND_NANOS) + 1;
				Site.pause(Duration.ofNanos(round * ROUND_NANOS + offsetNanos - System.nanoTime()));
				pay(orderOfRound.applyAsLong(round));
			}
		}, (task) -> new Thread(task, "customer").start());
	}

	private void pay(long order) {
		long begin = System.nanoTime();
		try {
			this.till.pay(order);
		}
		catch (InterruptedException | RuntimeException ex) {
			this.reporter.failedCall(begin, ex);
		}
	}

	@Override
	public void close() {
		this.isClosed = true;
		this.threads.forEach(CompletableFuture::join);
	}

}
