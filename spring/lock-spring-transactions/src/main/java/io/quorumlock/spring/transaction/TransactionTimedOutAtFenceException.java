package io.quorumlock.spring.transaction;

import java.io.Serial;

import org.springframework.transaction.TransactionTimedOutException;

/**
 * Thrown instead of a {@link FenceTimeoutException} if the transaction's own timeout has
 * ended the wait.
 */
public final class TransactionTimedOutAtFenceException extends TransactionTimedOutException {

	@Serial
	private static final long serialVersionUID = 1L;

	public TransactionTimedOutAtFenceException(String message, Throwable cause) {
		super(message, cause);
	}

}
