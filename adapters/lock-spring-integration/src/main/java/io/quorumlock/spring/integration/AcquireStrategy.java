package io.quorumlock.spring.integration;

import io.quorumlock.Lease;
import org.jspecify.annotations.Nullable;

/**
 * One of the ways in which a {@link LeasedLock} acquires its lease, such as with or
 * without waiting.
 */
interface AcquireStrategy<E extends Exception> {

	/**
	 * Acquires the lease.
	 * @return the lease, {@code null} if it is held elsewhere
	 * @throws E if the outcome is unknown; nothing is held then
	 */
	@Nullable Lease acquire() throws E;

	/**
	 * Wraps an acquisition so that it starts again after an interrupt. The thread's
	 * interrupt flag is restored at the end.
	 */
	static AcquireStrategy<RuntimeException> uninterruptible(AcquireStrategy<InterruptedException> interruptible) {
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
