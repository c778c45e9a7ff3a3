package io.quorumlock.spring.integration;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

/**
 * A reentrant lock among the threads of this process that, unlike a
 * {@link java.util.concurrent.locks.ReentrantLock}, can be taken from a thread that has
 * ended.
 */
final class LocalLock {

	private final Semaphore free = new Semaphore(1);

	private volatile @Nullable Thread owner;

	/** Read and written by the owner. */
	private int holds;

	void lock() {
		if (!isHeldByCurrentThread()) {
			this.free.acquireUninterruptibly();
		}
		enter();
	}

	void lockInterruptibly() throws InterruptedException {
		if (!isHeldByCurrentThread()) {
			this.free.acquire();
		}
		enter();
	}

	boolean tryLock() {
		boolean locked = isHeldByCurrentThread() || this.free.tryAcquire();
		if (locked) {
			enter();
		}
		return locked;
	}

	boolean tryLock(Duration wait) throws InterruptedException {
		boolean locked = isHeldByCurrentThread() || this.free.tryAcquire(wait.toNanos(), TimeUnit.NANOSECONDS);
		if (locked) {
			enter();
		}
		return locked;
	}

	private void enter() {
		this.owner = Thread.currentThread();
		this.holds++;
	}

	void unlock() {
		if (--this.holds == 0) {
			takeAway();
		}
	}

	/**
	 * Takes the lock from its owner, however often that has locked it.
	 */
	void takeAway() {
		this.holds = 0;

		this.owner = null;
		this.free.release();
	}

	boolean isHeldByCurrentThread() {
		return this.owner == Thread.currentThread();
	}

	/**
	 * The number of times that the owner has locked it. For the owner only.
	 */
	int holds() {
		return this.holds;
	}

	/**
	 * The thread that holds the lock, {@code null} if it is free.
	 */
	@Nullable Thread owner() {
		return this.owner;
	}

}
