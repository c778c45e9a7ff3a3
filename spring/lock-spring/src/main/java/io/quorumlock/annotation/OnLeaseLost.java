package io.quorumlock.annotation;

/**
 * What happens to a running method if its lease is lost. A lease is lost, for example, if
 * it cannot be renewed in time or if its maximum hold time is over.
 * <p>
 * With every value, {@link io.quorumlock.Lease#isHeld()} returns {@code false} from then
 * on, and the caller gets a {@link io.quorumlock.LeaseLostException} instead of the
 * method's result.
 */
public enum OnLeaseLost {

	/**
	 * The method keeps running. It can call {@code Lease.current().ensureHeld()} to
	 * notice the loss and stop early.
	 */
	CONTINUE,
	/**
	 * The library interrupts the thread that runs the method. It does so once, and never
	 * after the method has returned. You cannot use this value on a method that returns a
	 * {@code Mono} or {@code Flux}, or on a Kotlin {@code suspend} function.
	 */
	INTERRUPT,
	/**
	 * The library cancels the future that the method returned, the subscription to its
	 * {@code Mono} or {@code Flux}, or the coroutine of a Kotlin {@code suspend}
	 * function. A method with a plain result has nothing to cancel. With
	 * {@link LeaderOnly}, such a method is interrupted instead. With
	 * {@link DistributedLock}, the application fails to start.
	 */
	CANCEL

}
