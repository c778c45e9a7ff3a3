package io.quorumlock.quorum;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

import io.quorumlock.Lease;
import io.quorumlock.LeaseRequest;
import io.quorumlock.LockName;
import io.quorumlock.LockOrderPolicy;
import io.quorumlock.quorum.engine.LockEngine;
import io.quorumlock.quorum.engine.LockPolicy;
import io.quorumlock.quorum.engine.RelayWaiter;
import io.quorumlock.quorum.engine.Waiter;
import io.quorumlock.quorum.lease.CallerLease;
import io.quorumlock.quorum.order.LockOrder;
import io.quorumlock.testing.InlineEngine;
import io.quorumlock.testkit.junit.RealTime;
import org.junit.jupiter.api.Test;

/**
 * Prints what the check of the lock order adds to a call in memory. Short rounds
 * alternate between a lock manager with the check and one that tracks nothing. Both use
 * the same engine, which runs on the calling thread, so that thread's CPU time counts.
 * Pass {@code -DargLine=} to enable the optimizing compiler, which other tests do
 * without.
 */
@RealTime
class LockOrderMeasurement {

	private static final int ROUNDS = 201;

	private static final int CALLS = 1000;

	private static final LeaseRequest STOCK = LeaseRequest.of("stock");

	private static final List<LeaseRequest> ORDERS = IntStream.rangeClosed(0, CALLS)
		.mapToObj((id) -> LeaseRequest.of("orders", "id-" + id))
		.toList();

	private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();

	@Test
	void measure() throws Exception {
		try (InlineEngine inline = new InlineEngine()) {
			LockEngine engine = inline.engine();
			Waiter waiter = new RelayWaiter(engine.timers());
			QuorumLockManager with = new QuorumLockManager(engine, Runnable::run, waiter, LockPolicy.NONE);
			QuorumLockManager without = new QuorumLockManager(engine, Runnable::run, waiter, LockPolicy.NONE,
					new NoTracking());
			compare("A call that holds no other lock", with, without,
					(locks, i) -> locks.execute(ORDERS.get(i), Lease::fencingToken));
			compare("Two nested calls with different names", with, without,
					(locks, i) -> locks.execute(STOCK, (outer) -> locks.execute(ORDERS.get(i), Lease::fencingToken)));
			compare("Two nested calls with keys of one name", with, without, (locks, i) -> locks.execute(ORDERS.get(i),
					(outer) -> locks.execute(ORDERS.get(i + 1), Lease::fencingToken)));
		}
	}

	private void compare(String title, QuorumLockManager with, QuorumLockManager without, Call call) throws Exception {
		double[] tracked = new double[ROUNDS];
		double[] untracked = new double[ROUNDS];
		double[] ratios = new double[ROUNDS];
		// The first pass warms up, and the second pass overwrites its results
		for (int round = 0; round < 2 * ROUNDS; round++) {
			int i = round % ROUNDS;
			double first = nanos((i % 2 == 0) ? with : without, call);
			double second = nanos((i % 2 == 0) ? without : with, call);
			tracked[i] = (i % 2 == 0) ? first : second;
			untracked[i] = (i % 2 == 0) ? second : first;
			ratios[i] = tracked[i] / untracked[i];
		}
		System.out.printf("%s: %.0f ns with the check and %.0f ns without. The median ratio is %.3f%n", title,
				median(tracked), median(untracked), median(ratios));
	}

	private double nanos(QuorumLockManager locks, Call call) throws Exception {
		long start = this.threads.getCurrentThreadCpuTime();
		for (int i = 0; i < CALLS; i++) {
			call.run(locks, i);
		}
		return (this.threads.getCurrentThreadCpuTime() - start) / (double) CALLS;
	}

	private static double median(double[] values) {
		Arrays.sort(values);
		return values[values.length / 2];
	}

	private interface Call {

		void run(QuorumLockManager locks, int number) throws Exception;

	}

	private static final class NoTracking extends LockOrder {

		NoTracking() {
			super(LockOrderPolicy.IGNORE, List::of);
		}

		@Override
		public List<LockName> check(LockName wanted, boolean waits) {
			return List.of();
		}

		@Override
		public void acquired(CallerLease lease) {
		}

	}

}
