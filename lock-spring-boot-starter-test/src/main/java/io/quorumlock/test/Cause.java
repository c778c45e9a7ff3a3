package io.quorumlock.test;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Counts the tasks that are still running because of one action of a test. */
final class Cause {

	/**
	 * Tasks that still run then will not end by themselves, such as the work of a leader
	 * that continues until it no longer leads.
	 */
	private static final long TIMEOUT = TimeUnit.SECONDS.toNanos(2);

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
			long left = TIMEOUT;
			while (this.underWay > 0 && left > 0) {
				left = this.over.awaitNanos(left);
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
