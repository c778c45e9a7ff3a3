package io.quorumlock.annotation;

/**
 * What happens to a method whose lease is lost while it runs. In any case
 * {@link io.quorumlock.Lease#current()} is no longer held, and the method ends with
 * {@link io.quorumlock.LeaseLostException} in place of its result.
 */
public enum OnLeaseLost {

	/** The method runs to its end, and can check its lease. */
	CONTINUE,
	/**
	 * The thread that called the method is interrupted, once, and not after the method
	 * has returned. Not for methods that return a publisher, or suspending functions.
	 */
	INTERRUPT,
	/**
	 * The future that the method returned is cancelled, or the subscription to its
	 * publisher, or the coroutine of a suspending function. If there is none of these, a
	 * {@link LeaderOnly} method is interrupted instead, and a {@link DistributedLock}
	 * method is refused when the application starts.
	 */
	CANCEL

}
