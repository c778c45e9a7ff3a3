package io.quorumlock.spring.transaction;

import io.quorumlock.Lease;
import io.quorumlock.LeaseLostException;

import org.springframework.transaction.TransactionExecution;

/**
 * Fences transactions that {@link TransactionFence} does not know, because they do not
 * use JDBC. The interface keeps their optional libraries away from
 * {@link SpringTransaction}.
 */
public interface NonJdbcFence {

	/**
	 * Fences the running transactions of this thread with a lock that it has just taken.
	 * @throws LeaseLostException if a transaction of a later holder has begun
	 */
	void join(Lease lease);

	/** Returns whether a transaction would be fenced if it had begun under a lock. */
	boolean covers(TransactionExecution transaction);

}
