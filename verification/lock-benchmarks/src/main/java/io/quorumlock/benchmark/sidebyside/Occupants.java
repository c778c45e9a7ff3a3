package io.quorumlock.benchmark.sidebyside;

import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the threads inside a read-write lock, and fails if a writer is not alone. The
 * figures of a broken lock are worth nothing.
 */
final class Occupants {

	/** What a writer adds to the count. It is more than all readers together. */
	private static final int WRITER = 1 << 16;

	private final AtomicInteger count = new AtomicInteger();

	void read(Runnable work) {
		if (this.count.getAndIncrement() >= WRITER) {
			throw new IllegalStateException("A reader got the lock while a writer held it");
		}
		work.run();
		this.count.decrementAndGet();
	}

	void write(Runnable work) {
		if (this.count.getAndAdd(WRITER) != 0) {
			throw new IllegalStateException("A writer got the lock while another thread held it");
		}
		work.run();
		this.count.addAndGet(-WRITER);
	}

}
