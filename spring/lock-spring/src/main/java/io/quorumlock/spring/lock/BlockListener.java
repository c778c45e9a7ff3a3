package io.quorumlock.spring.lock;

import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;

/**
 * A listener for observe mode ({@code lock.mode=observe}). It is told of each call that a
 * lock would have blocked.
 *
 * @deprecated since 0.3.0 in favor of an {@code @EventListener} for
 * {@link LockWouldHaveBlocked}
 */
@Deprecated(since = "0.3.0")
@FunctionalInterface
public interface BlockListener extends ApplicationListener<PayloadApplicationEvent<LockWouldHaveBlocked>> {

	/**
	 * Called for a call that runs although its lock would have blocked it. The library
	 * logs any exception that this method throws.
	 * @param block the lock, and why it would have blocked the call
	 */
	void wouldHaveBlocked(LockWouldHaveBlocked block);

	@Override
	default void onApplicationEvent(PayloadApplicationEvent<LockWouldHaveBlocked> event) {
		wouldHaveBlocked(event.getPayload());
	}

}
