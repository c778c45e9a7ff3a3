package io.quorumlock.benchmark.overload;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.LongAdder;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.quorum.QuorumLockManager;

/** Gives this library ten times the burst, which is more than a database can serve. */
final class Flood {

	static final String METHOD = """
			Quorum Lock alone gets the same burst, and then a burst that is ten times as large. The calls use
			`executeAsync`, because so many threads are not realistic. A call fails if the store cannot serve it
			within its wait time of 5 s. The lock that is held meanwhile has a lease time of only 6.1 s, and is
			checked after one lease time.

			The last four columns describe the large burst. The heap is the memory that it keeps alive once all
			its calls have been made, and is measured in a repetition.
			""";

	static final List<String> COLUMNS = List.of("Library", "Calls served per second in the burst",
			"Calls served per second in the large burst", "Failed calls", "Time to recover [s]", "Lock held meanwhile",
			"Heap [MB]");

	/**
	 * Close to the shortest lease time that the default settings for a database allow.
	 */
	private static final Duration LEASE = Duration.ofMillis(6100);

	private final QuorumLockManager manager;

	private final int calls;

	private final LongAdder served = new LongAdder();

	private final CountDownLatch ended;

	private final long began = System.nanoTime();

	/** Makes all calls, and does not wait for them. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private Flood(QuorumLockManager manager, int calls) {
		this.manager = manager;
		this.calls = calls;
		this.ended = new CountDownLatch(calls);
		for (int i = 0; i < calls; i++) {
			this.manager.executeAsync(LeaseRequest.of("call", Calls.newName()), CompletableFuture::completedFuture)
				.whenComplete((lease, failure) -> {
					this.served.add((failure == null) ? 1 : 0);
					this.ended.countDown();
				});
		}
	}

	/** The asynchronous calls have not been compiled yet when the first burst comes. */
	static void warmUp(QuorumLockManager manager, int calls) throws InterruptedException {
		for (int i = 0; i < 2; i++) {
			new Flood(manager, calls).ended.await();
			Thread.sleep(1000);
		}
	}

	static List<String> run(Entrant entrant, QuorumLockManager manager) throws InterruptedException {
		int burst = entrant.kind().callers;
		entrant.store().setRoundTrip(entrant.kind().roundTrip);
		String peak = new Flood(manager, burst).awaitRate();
		Thread.sleep(1000);
		Lease held = manager.acquire(LeaseRequest.of("held").withLeaseTime(LEASE));
		// The first renewal is due during the burst
		Thread.sleep(LEASE.toMillis() / 4);
		Flood flood = new Flood(manager, 10 * burst);
		String rate = flood.awaitRate();
		String recovery = Calls.recovery(entrant.locks());
		Thread.sleep(Math.max(0, LEASE.minusNanos(System.nanoTime() - flood.began).toMillis()));
		String kept = held.isHeld() ? "kept" : "lost";
		held.close();
		String heap = heap(manager, 10 * burst);
		entrant.store().heal();
		return List.of(entrant.title(), peak, rate, flood.failures(), recovery, kept, heap);
	}

	private String awaitRate() throws InterruptedException {
		this.ended.await();
		return Overloads.number(Math.round(this.served.sum() * 1e9 / (System.nanoTime() - this.began)));
	}

	private String failures() {
		return Overloads.number(this.calls - this.served.sum()) + " of " + Overloads.number(this.calls);
	}

	private static String heap(QuorumLockManager manager, int calls) throws InterruptedException {
		long before = liveBytes();
		Flood flood = new Flood(manager, calls);
		long during = liveBytes();
		flood.ended.await();
		return String.format(Locale.ROOT, "%.0f", Math.max(0, during - before) / 1e6);
	}

	private static long liveBytes() {
		System.gc();
		return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
	}

}
