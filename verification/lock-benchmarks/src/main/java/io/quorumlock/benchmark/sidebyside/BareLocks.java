package io.quorumlock.benchmark.sidebyside;

import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.quorumlock.benchmark.library.Library;
import io.quorumlock.benchmark.library.LockClient;
import io.quorumlock.benchmark.load.Keys;
import io.quorumlock.benchmark.load.Load;
import io.quorumlock.benchmark.load.LoadRunner;
import io.quorumlock.benchmark.sidebyside.Workload.Access;

import org.springframework.util.Assert;

/**
 * The program of a contestant that acquires and releases locks, and does nothing else.
 */
final class BareLocks {

	private static final Duration PAUSE = Duration.ofMillis(2);

	private static final int PERMITS = 3;

	private static final int CALLS_PER_WRITE = 100;

	/** A writer stays for a moment, so that an overlap would be noticed. */
	private static final long WRITE_NANOS = TimeUnit.MICROSECONDS.toNanos(100);

	private static final AtomicInteger LOADS = new AtomicInteger();

	/** Keeps the keys apart from those of other contestants and of earlier loads. */
	private final String prefix = ProcessHandle.current().pid() + "-" + LOADS.incrementAndGet() + "-";

	private final String sharedKey = this.prefix + "hot";

	private final AtomicInteger holders = new AtomicInteger();

	private final Occupants occupants = new Occupants();

	private final Keys keys;

	private BareLocks(Keys keys) {
		this.keys = keys;
	}

	/** Serves what {@link #task} returns. */
	public static void main(String[] arguments) {
		LoadRunner.serve((task) -> new BareLocks(Keys.valueOf(task.get(0))).connect(Access.valueOf(task.get(1)),
				Integer.parseInt(task.get(2)), Library.valueOf(task.get(3)), task.subList(4, task.size())));
	}

	static List<String> task(Access access, int threads, Library library, List<String> addresses) {
		Stream<String> words = Stream.of(Keys.selected().name(), access.name(), Integer.toString(threads),
				library.name());
		return Stream.concat(words, addresses.stream()).toList();
	}

	private Load connect(Access access, int threads, Library library, List<String> addresses) {
		List<LockClient> clients = Stream.generate(() -> library.connect(addresses)).limit(access.instances()).toList();
		List<Load.Caller> callers = IntStream.range(0, threads)
			.mapToObj((thread) -> caller(access, clients.get(thread % clients.size()), thread))
			.toList();
		return new Load(callers, (access == Access.PAUSED) ? PAUSE : Duration.ZERO,
				() -> clients.forEach(LockClient::close));
	}

	private Load.Caller caller(Access access, LockClient client, int thread) {
		String ownPrefix = this.prefix + thread + "-";
		// A thread makes the same sequence of reads and writes with each library
		SplittableRandom random = new SplittableRandom(thread);
		return switch (access) {
			case DISTINCT, PAUSED -> (call) -> {
				client.acquire(ownPrefix + this.keys.of(call)).run();
				return true;
			};
			case ONE_KEY, INSTANCES -> (call) -> hold(client.acquire(this.sharedKey), 1);
			case PERMITS -> (call) -> hold(client.acquire(this.sharedKey, PERMITS), PERMITS);
			case READ_WRITE -> (call) -> readOrWrite(client, random.nextInt(CALLS_PER_WRITE) == 0);
			case HELD -> throw new IllegalArgumentException("HeldLocks measures the memory");
		};
	}

	/** Counts the holders, because the figures of a broken lock are worth nothing. */
	private boolean hold(Runnable release, int permits) {
		Assert.state(this.holders.incrementAndGet() <= permits, "Too many threads held the same lock");
		this.holders.decrementAndGet();
		release.run();
		return true;
	}

	/** Only the durations of the writes are of interest. */
	private boolean readOrWrite(LockClient client, boolean isWriter) throws InterruptedException {
		Runnable release = isWriter ? client.acquireToWrite(this.sharedKey) : client.acquireToRead(this.sharedKey);
		if (isWriter) {
			this.occupants.write(() -> LockSupport.parkNanos(WRITE_NANOS));
		}
		else {
			this.occupants.read(Thread::onSpinWait);
		}
		release.run();
		return isWriter;
	}

}
