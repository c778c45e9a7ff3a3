package io.quorumlock.event;

/**
 * Receives the events of a lock manager synchronously.
 */
@FunctionalInterface
public interface LockListener {

	/**
	 * Handles an event. This method is called on the thread on which the event occurs.
	 * That is the thread of a caller, the thread that renews all leases, or the thread
	 * that talks to the database, so the method must not block. If it throws an
	 * exception, the exception is logged.
	 * @param event the event
	 */
	void onEvent(LockEvent event);

}
