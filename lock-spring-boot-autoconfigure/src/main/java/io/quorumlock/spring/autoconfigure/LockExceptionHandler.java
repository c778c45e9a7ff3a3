package io.quorumlock.spring.autoconfigure;

import java.lang.reflect.Method;

import io.quorumlock.LeaseLostException;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.method.annotation.ExceptionHandlerMethodResolver;

/**
 * Answers a web request with a problem detail if a lock is not available or was lost. The
 * response does not reveal the name of the lock.
 * <p>
 * This class is not a controller advice, because no order would put it after every advice
 * of the application. {@link ServletLockExceptionResolver} and
 * {@link ReactiveLockExceptionHandler} call it for what the application leaves unhandled.
 */
@ConditionalOnWebApplication
@ConditionalOnClass(ExceptionHandler.class)
@ConditionalOnMissingClass("org.springframework.dao.CannotAcquireLockException")
@ConditionalOnSetting(value = "lock.problemdetails.enabled", missing = true)
class LockExceptionHandler {

	private final ExceptionHandlerMethodResolver methods = new ExceptionHandlerMethodResolver(getClass());

	/**
	 * Returns the method that answers an exception or one of its causes. There is none if
	 * the application has wrapped the cause in an exception that has its own status.
	 */
	@Nullable Method methodFor(Throwable ex) {
		for (Throwable each = ex; each != null; each = each.getCause()) {
			Method method = this.methods.resolveMethodByExceptionType(each.getClass());
			if (method != null || each instanceof ErrorResponse
					|| AnnotatedElementUtils.hasAnnotation(each.getClass(), ResponseStatus.class)) {
				return method;
			}
		}
		return null;
	}

	@ExceptionHandler
	ResponseEntity<ProblemDetail> handle(LockNotAcquiredException ex) {
		return retryLater(HttpStatus.CONFLICT, "The resource is locked. Try again later.");
	}

	@ExceptionHandler
	ResponseEntity<ProblemDetail> handle(LeaseLostException ex) {
		if (ex.isRolledBack()) {
			return retryLater(HttpStatus.CONFLICT,
					"The operation lost its lock, and its transaction was rolled back. Try again later.");
		}
		// A retry is not invited, because a statement in auto-commit mode would be
		// repeated
		String detail = ex.isTransactionRolledBack()
				? "The operation lost its lock, and its transaction was rolled back. Check for changes outside of "
						+ "that transaction before you repeat it."
				: "The operation lost its lock, and may have taken effect in whole or in part. Check its result.";
		return ResponseEntity.status(HttpStatus.CONFLICT)
			.body(ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, detail));
	}

	@ExceptionHandler
	ResponseEntity<ProblemDetail> handle(QuorumUnavailableException ex) {
		return retryLater(HttpStatus.SERVICE_UNAVAILABLE, "The service is temporarily unavailable. Try again later.");
	}

	static ResponseEntity<ProblemDetail> retryLater(HttpStatus status, String detail) {
		return ResponseEntity.status(status)
			.header(HttpHeaders.RETRY_AFTER, "1")
			.body(ProblemDetail.forStatusAndDetail(status, detail));
	}

}
