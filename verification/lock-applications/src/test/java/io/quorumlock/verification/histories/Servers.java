package io.quorumlock.verification.histories;

/** The running servers of one history. */
interface Servers extends AutoCloseable {

	/** Returns the addresses that an instance connects to, separated by spaces. */
	String addresses();

	/**
	 * Causes a fault.
	 * @param fault one of the faults of this kind of store
	 * @param choice any number, which chooses the server
	 * @return ends the fault
	 */
	Runnable strike(Action fault, int choice);

	@Override
	void close();

}
