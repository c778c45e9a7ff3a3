package io.quorumlock.benchmark.sidebyside;

import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

import io.quorumlock.benchmark.library.LockClient;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * Acquires and releases one read-write lock, mostly as a reader. The calls are counted
 * and not sampled, because their durations differ by a factor of many thousands.
 */
@State(Scope.Benchmark)
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
public class ReadWriteBenchmark {

	private static final int CALLS_PER_WRITE = 100;

	/** A writer stays for a moment, so that an overlap would be noticed. */
	private static final long WRITE_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

	private final Instances instances = Instances.connect();

	private final Occupants occupants = new Occupants();

	/** Disconnects. */
	@TearDown
	public void disconnect() {
		this.instances.close();
	}

	/**
	 * Reads or writes once.
	 * @param caller the thread
	 * @throws InterruptedException if interrupted
	 */
	@Benchmark
	public void readOrWrite(Caller caller) throws InterruptedException {
		LockClient client = this.instances.clients().get(caller.number % this.instances.clients().size());
		if (caller.random.nextInt(CALLS_PER_WRITE) == 0) {
			long start = System.nanoTime();
			Runnable release = client.acquireToWrite("hot");
			WriterWaits.add(System.nanoTime() - start);
			this.occupants.write(() -> LockSupport.parkNanos(WRITE_NANOS));
			release.run();
		}
		else {
			Runnable release = client.acquireToRead("hot");
			this.occupants.read(Thread::onSpinWait);
			release.run();
		}
	}

	/** A thread, which makes the same sequence of reads and writes with each library. */
	@State(Scope.Thread)
	public static class Caller {

		private static final AtomicInteger callers = new AtomicInteger();

		private final int number = callers.getAndIncrement();

		private final SplittableRandom random = new SplittableRandom(this.number);

	}

}
