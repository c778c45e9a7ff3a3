package io.quorumlock.spring.autoconfigure;

import java.util.Set;

import io.quorumlock.LeaseLostException;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.log.Loggers;
import io.quorumlock.time.LogThrottle;
import org.jspecify.annotations.Nullable;

import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.ErrorResponse;
import org.springframework.web.bind.annotation.ResponseStatus;

/**
 * The problem details with which {@link ServletLockAdvice} and {@link ReactiveLockAdvice}
 * answer if a lock is not available or was lost. They do not reveal the name of the lock.
 */
final class LockResponses {

	/**
	 * The attribute of a request for which the application's handlers have been asked.
	 * They are asked only once, because a handler may pass the exception back to Spring's
	 * controller advice.
	 */
	static final String ASKED = LockResponses.class.getName() + ".ASKED";

	/** These exceptions can be loaded only if the application has transactions. */
	private static final Set<String> OF_THE_FENCE = Set.of("io.quorumlock.spring.transaction.FenceTimeoutException",
			"io.quorumlock.spring.transaction.TransactionTimedOutAtFenceException");

	private final LogThrottle failures = new LogThrottle(Loggers.get(LockResponses.class));

	/**
	 * Returns the failure of a lock among an exception and its causes. There is none if
	 * the exception itself has a status, with which Spring then answers.
	 */
	static @Nullable Throwable failureIn(Throwable thrown) {
		if (thrown instanceof ErrorResponse
				|| AnnotatedElementUtils.hasAnnotation(thrown.getClass(), ResponseStatus.class)) {
			return null;
		}
		for (Throwable each = thrown; each != null; each = each.getCause()) {
			if (each instanceof LockNotAcquiredException || each instanceof LeaseLostException
					|| each instanceof QuorumUnavailableException || OF_THE_FENCE.contains(each.getClass().getName())) {
				return each;
			}
		}
		return null;
	}

	/**
	 * Returns whether a handler never answers, but raises an alarm for each exception
	 * that reaches it. An exception that this library answers must not reach it.
	 */
	static boolean onlyReports(Object handler) {
		return handler.getClass().getName().startsWith("io.sentry.");
	}

	/** Returns the response to a result of {@link #failureIn}. */
	ResponseEntity<ProblemDetail> to(Throwable failure) {
		if (failure instanceof LockNotAcquiredException) {
			return retryLater(HttpStatus.CONFLICT, "The resource is locked. Try again later.");
		}
		if (failure instanceof LeaseLostException lost) {
			return toLoss(lost);
		}
		if (failure instanceof QuorumUnavailableException) {
			return retryLater(HttpStatus.SERVICE_UNAVAILABLE,
					"The service is temporarily unavailable. Try again later.");
		}
		// Spring does not log a handled exception, whose message names the session to end
		this.failures.atWarn().log("A web request has failed. {}", failure.getMessage());
		return retryLater(HttpStatus.CONFLICT,
				"The resource is still locked by an earlier operation. Try again later.");
	}

	private static ResponseEntity<ProblemDetail> toLoss(LeaseLostException ex) {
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

	private static ResponseEntity<ProblemDetail> retryLater(HttpStatus status, String detail) {
		return ResponseEntity.status(status)
			.header(HttpHeaders.RETRY_AFTER, "1")
			.body(ProblemDetail.forStatusAndDetail(status, detail));
	}

}
