package io.quorumlock.testkit;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Notices when this JVM does not get to run for a while, with a thread that wakes often.
 */
final class StallDetector implements AutoCloseable {

	private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private static final long STALL_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

	private volatile long lastTick = System.nanoTime();

	private volatile boolean stalled;

	private volatile boolean closed;

	StallDetector() {
		Thread thread = new Thread(this::tick, "stall-detector");
		thread.setDaemon(true);
		thread.start();
	}

	private void tick() {
		while (!this.closed) {
			LockSupport.parkNanos(TICK_NANOS);
			this.stalled = hasStalled();
			this.lastTick = System.nanoTime();
		}
	}

	boolean hasStalled() {
		return System.nanoTime() - this.lastTick > STALL_NANOS || this.stalled;
	}

	@Override
	public void close() {
		this.closed = true;
	}

}
