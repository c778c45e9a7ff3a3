package io.quorumlock.spring.integration;

import io.quorumlock.Lease;
import org.jspecify.annotations.Nullable;

/** A way to acquire a lease. */
interface Acquisition<E extends Exception> {

	/**
	 * Acquires the lease.
	 * @return the lease, {@code null} if it is held elsewhere
	 * @throws E if the outcome is unknown; nothing is held then
	 */
	@Nullable Lease acquire() throws E;

	/** Starts again whenever it is interrupted, and interrupts the thread at the end. */
	static Acquisition<RuntimeException> uninterruptible(Acquisition<InterruptedException> interruptible) {
		return () -> {
			boolean interrupted = false;
			try {
				while (true) {
					try {
						return interruptible.acquire();
					}
					catch (InterruptedException ex) {
						interrupted = true;
					}
				}
			}
			finally {
				if (interrupted) {
					Thread.currentThread().interrupt();
				}
			}
		};
	}

}
