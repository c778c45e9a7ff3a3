package io.quorumlock.spring.integration;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;

/**
 * A reentrant lock for the threads of this process. Unlike a
 * {@link java.util.concurrent.locks.ReentrantLock}, it can be taken away from a thread
 * that has ended.
 */
final class LocalLock {

	private final Semaphore free = new Semaphore(1);

	private volatile @Nullable Thread owner;

	/** How many times the owner has locked this lock without unlocking it. */
	private int holds;

	void lock() {
		if (!isHeldByCurrentThread() && !this.free.tryAcquire()) {
			Waits.uninterruptibly(this.free::acquire);
		}
		enter();
	}

	void lockInterruptibly() throws InterruptedException {
		if (!isHeldByCurrentThread()) {
			Waits.run(this.free::acquire);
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
		boolean locked = isHeldByCurrentThread()
				|| Waits.call(() -> this.free.tryAcquire(wait.toNanos(), TimeUnit.NANOSECONDS));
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
	 * Frees the lock, however many times its owner has locked it.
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
	 * Returns how many times the owner has locked this lock. Only the owner may call
	 * this.
	 */
	int holds() {
		return this.holds;
	}

	/**
	 * Returns the thread that holds the lock, or {@code null} if the lock is free.
	 */
	@Nullable Thread owner() {
		return this.owner;
	}

}
