package io.quorumlock.sample.orders;

import io.quorumlock.LeaseLostException;
import io.quorumlock.LockException;
import io.quorumlock.LockNotAcquiredException;

import org.springframework.dao.EmptyResultDataAccessException;
import org.springframework.http.HttpStatus;
import org.springframework.http.ProblemDetail;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.RestControllerAdvice;

/**
 * Turns failures to get a lock into HTTP responses that tell the client to try again,
 * unless the work may already have been done.
 */
@RestControllerAdvice
class LockProblems {

	@ExceptionHandler
	ProblemDetail overtaken(LockNotAcquiredException ex) {
		return ProblemDetail.forStatusAndDetail(HttpStatus.CONFLICT, "Somebody else was faster. Try again");
	}

	@ExceptionHandler
	ProblemDetail unknown(EmptyResultDataAccessException ex) {
		return ProblemDetail.forStatusAndDetail(HttpStatus.NOT_FOUND, "There is no such thing here");
	}

	@ExceptionHandler
	ProblemDetail unavailable(LockException ex) {
		if (ex instanceof LeaseLostException lost && !lost.isRolledBack()) {
			return ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE,
					"This may or may not have worked. Check the result");
		}
		return ProblemDetail.forStatusAndDetail(HttpStatus.SERVICE_UNAVAILABLE, "Try again in a moment");
	}

}
