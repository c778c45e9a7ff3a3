package io.quorumlock.spring.listener;

import java.util.concurrent.CancellationException;

import io.quorumlock.Lease;

/**
 * One delivery to a RabbitMQ listener, on the thread that creates this object. Another
 * thread can abort it. Thread-safe.
 */
final class RabbitCall {

	private final Thread thread = Thread.currentThread();

	private final Lease workLease;

	private final long begunAt;

	private volatile boolean aborted;

	private boolean ended;

	RabbitCall(Lease workLease, long begunAt) {
		this.workLease = workLease;
		this.begunAt = begunAt;
	}

	long begunAt() {
		return this.begunAt;
	}

	/**
	 * Returns whether the outcome counts. If it does not, the message returns to its
	 * queue.
	 */
	boolean counts() {
		return !this.aborted && this.workLease.isHeld();
	}

	void ensureCounts() {
		this.workLease.ensureHeld();
		if (this.aborted) {
			throw new CancellationException("The listener was interrupted, because its container had to stop");
		}
	}

	/**
	 * Interrupts the listener, unless the role is lost, which leaves that to
	 * {@code onLeaseLost}.
	 */
	synchronized void abort() {
		if (!this.ended && counts()) {
			this.aborted = true;
			this.thread.interrupt();
		}
	}

	/** Ends the call on its own thread, and keeps the interrupt from the container. */
	synchronized void end() {
		this.ended = true;
		if (this.aborted) {
			Thread.interrupted();
		}
	}

}
