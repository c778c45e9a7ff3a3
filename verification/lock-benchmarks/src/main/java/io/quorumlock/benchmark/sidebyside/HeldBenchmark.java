package io.quorumlock.benchmark.sidebyside;

import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

import org.openjdk.jmh.annotations.AuxCounters;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;

/**
 * Holds many leases at once and looks at the heap.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SingleShotTime)
public class HeldBenchmark {

	private static final int LEASES = 20_000;

	private static final int WARM_UP = 1000;

	private final Instances instances = Instances.connect();

	private final List<Runnable> held = new ArrayList<>(LEASES);

	/**
	 * Acquires all leases.
	 * @param heap the result
	 * @throws InterruptedException if interrupted
	 */
	@Benchmark
	public void hold(Heap heap) throws InterruptedException {
		for (int i = 0; i < WARM_UP; i++) {
			this.instances.clients().get(0).acquire("warm-up-" + i).run();
		}
		long before = usedBytes();
		for (int i = 0; i < LEASES; i++) {
			this.held.add(this.instances.clients().get(0).acquire("held-" + i));
		}
		heap.bytesPerLease = (usedBytes() - before) / LEASES;
	}

	private static long usedBytes() {
		for (int i = 0; i < 3; i++) {
			System.gc();
		}
		return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed();
	}

	/**
	 * The heap that a lease takes.
	 */
	@AuxCounters(AuxCounters.Type.EVENTS)
	@State(Scope.Thread)
	public static class Heap {

		/** In bytes, its name included. */
		public long bytesPerLease;

	}

}
