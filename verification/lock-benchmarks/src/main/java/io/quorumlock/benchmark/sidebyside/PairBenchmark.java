package io.quorumlock.benchmark.sidebyside;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.quorumlock.benchmark.library.LockClient;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Acquires and releases a lock.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.SampleTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
public class PairBenchmark {

	private final Instances instances = Instances.connect();

	private final AtomicInteger holders = new AtomicInteger();

	/**
	 * Disconnects.
	 */
	@TearDown
	public void disconnect() {
		this.instances.close();
	}

	/**
	 * Acquires and releases.
	 * @param caller the thread
	 * @throws InterruptedException if interrupted
	 */
	@Benchmark
	public void acquireAndRelease(Caller caller) throws InterruptedException {
		boolean contended = this.instances.workload().isContended();
		int instance = caller.number % this.instances.clients().size();
		LockClient client = this.instances.clients().get(instance);
		int permits = this.instances.workload().permits();
		Runnable release = (permits > 1) ? client.acquire("hot", permits)
				: client.acquire(contended ? "hot" : caller.nextKey());
		if (contended) {
			// The figures of a broken lock are worth nothing
			if (this.holders.incrementAndGet() > permits) {
				throw new IllegalStateException("Too many threads held the same lock");
			}
			this.holders.decrementAndGet();
		}
		release.run();
	}

	/**
	 * A thread with keys of its own.
	 */
	@State(Scope.Thread)
	public static class Caller {

		private static final AtomicInteger callers = new AtomicInteger();

		private final int number = callers.getAndIncrement();

		private final List<String> keys = IntStream.range(0, 64).mapToObj((key) -> this.number + "-" + key).toList();

		private int calls;

		private String nextKey() {
			return this.keys.get(this.calls++ % this.keys.size());
		}

	}

}
