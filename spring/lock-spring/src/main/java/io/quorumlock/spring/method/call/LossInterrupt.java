package io.quorumlock.spring.method.call;

import io.quorumlock.internal.SharedLease;

/**
 * Implements {@code onLeaseLost = INTERRUPT}: it interrupts the thread that runs a method
 * if the lease is lost. The loss is reported on another thread and can coincide with the
 * end of the method. The monitor of this object ensures that no interrupt arrives after
 * {@link #close()}.
 */
final class LossInterrupt implements AutoCloseable {

	private final Thread thread = Thread.currentThread();

	private final SharedLease.LossSubscription lossSubscription;

	private boolean ended;

	private boolean interrupted;

	LossInterrupt(SharedLease shared) {
		this.lossSubscription = shared.onLost(this::interrupt);
	}

	private synchronized void interrupt() {
		if (!this.ended) {
			this.interrupted = true;
			this.thread.interrupt();
		}
	}

	/**
	 * Unsubscribes, because the method has ended. If this object has interrupted the
	 * thread, it clears the interrupt flag, so that the caller does not inherit it.
	 */
	@Override
	public void close() {
		if (!this.lossSubscription.end()) {
			takeBack();
		}
	}

	private synchronized void takeBack() {
		this.ended = true;
		if (this.interrupted) {
			Thread.interrupted();
		}
	}

}
