package io.quorumlock.spring.transaction;

/** The rule for a lock that is taken within a transaction that the caller has begun. */
public enum WithinTransaction {

	/**
	 * It is kept until the transaction is complete, so that the next holder sees the
	 * committed data.
	 */
	DEFER,
	/** It is refused. */
	REFUSE,
	/** It is released when the method ends, before the transaction commits. */
	IMMEDIATE

}
