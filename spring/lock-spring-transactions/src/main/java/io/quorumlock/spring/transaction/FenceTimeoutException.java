package io.quorumlock.spring.transaction;

import java.io.Serial;

import org.springframework.dao.CannotAcquireLockException;

/**
 * Thrown if a transaction has given up waiting for an open transaction of a former
 * holder. Applications catch Spring's exception. This subclass lets the handler for web
 * requests leave the application's own failures alone.
 */
public final class FenceTimeoutException extends CannotAcquireLockException {

	@Serial
	private static final long serialVersionUID = 1L;

	public FenceTimeoutException(String message, Throwable cause) {
		super(message, cause);
	}

}
