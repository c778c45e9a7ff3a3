package io.quorumlock.spring.transaction;

/**
 * What happens if a lock is taken within a transaction that the caller has already begun.
 */
public enum WithinTransaction {

	/**
	 * The lock is kept until the transaction is complete, so that the next holder sees
	 * the committed data.
	 */
	DEFER,
	/** The call fails with an {@link IllegalStateException}. */
	REFUSE,
	/** The lock is released when the method ends, before the transaction commits. */
	IMMEDIATE

}
