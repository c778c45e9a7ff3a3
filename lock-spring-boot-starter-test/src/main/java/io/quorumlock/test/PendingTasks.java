package io.quorumlock.test;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

import io.quorumlock.time.Waits;

/** Counts the tasks that are still running because of one action of a test. */
final class PendingTasks {

	/**
	 * How many short waits make up the limit of two seconds. A task that runs for longer
	 * is assumed not to end by itself, like work that continues for as long as the
	 * instance leads. Short waits are counted instead of time, so that a pause of the
	 * whole JVM does not use up the limit.
	 */
	private static final int WAITS = 200;

	private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

	private final ReentrantLock lock = new ReentrantLock();

	private final Condition over = this.lock.newCondition();

	private int underWay;

	void begin() {
		count(1);
	}

	void end() {
		count(-1);
	}

	void await() {
		this.lock.lock();
		try {
			for (int i = 0; this.underWay > 0 && i < WAITS; i++) {
				Waits.run(() -> this.over.awaitNanos(WAIT_NANOS));
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			this.lock.unlock();
		}
	}

	private void count(int change) {
		this.lock.lock();
		try {
			this.underWay += change;
			if (this.underWay == 0) {
				this.over.signalAll();
			}
		}
		finally {
			this.lock.unlock();
		}
	}

}
