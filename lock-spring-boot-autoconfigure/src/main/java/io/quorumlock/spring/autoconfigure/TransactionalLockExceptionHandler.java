package io.quorumlock.spring.autoconfigure;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.transaction.FenceTimeoutException;
import io.quorumlock.spring.transaction.TransactionTimedOutAtFenceException;
import io.quorumlock.time.LogThrottle;
import org.slf4j.Logger;

import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ExceptionHandler;

/**
 * Takes the place of the {@link LockExceptionHandler} if Spring's transactions are
 * present. It also answers with a problem detail if an open transaction of a former
 * holder blocks a lock.
 */
@ConditionalOnWebApplication
@ConditionalOnClass({ ExceptionHandler.class, CannotAcquireLockException.class })
@ConditionalOnSetting(value = "lock.problemdetails.enabled", missing = true)
class TransactionalLockExceptionHandler extends LockExceptionHandler {

	private static final Logger logger = Loggers.get(TransactionalLockExceptionHandler.class);

	private final LogThrottle failures = new LogThrottle(logger);

	@ExceptionHandler
	ResponseEntity<ProblemDetail> handle(FenceTimeoutException ex) {
		return blocked(ex);
	}

	@ExceptionHandler
	ResponseEntity<ProblemDetail> handle(TransactionTimedOutAtFenceException ex) {
		return blocked(ex);
	}

	/**
	 * Spring does not log a handled exception, whose message names the session to end.
	 */
	private ResponseEntity<ProblemDetail> blocked(RuntimeException ex) {
		this.failures.atWarn().log("A web request has failed. {}", ex.getMessage());
		return retryLater(HttpStatus.CONFLICT,
				"The resource is still locked by an earlier operation. Try again later.");
	}

}
