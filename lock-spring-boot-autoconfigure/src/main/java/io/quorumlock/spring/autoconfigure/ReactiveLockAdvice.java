package io.quorumlock.spring.autoconfigure;

import java.util.List;

import io.quorumlock.LeaseLostException;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.ApplicationContext;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.util.ClassUtils;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.reactive.HandlerResult;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebExceptionHandler;

/**
 * Answers a request of WebFlux if the application leaves the failure of a lock unhandled.
 * {@link LockAdviceOrder} makes this the last advice, and it asks the application's
 * {@code WebExceptionHandler} beans before it answers. Such a bean of its own would
 * answer outside of the application's filters.
 */
@ControllerAdvice
@ConditionalOnWebApplication(type = Type.REACTIVE)
@ConditionalOnClass(HandlerResult.class)
@ConditionalOnMissingClass("org.springframework.dao.CannotAcquireLockException")
@ConditionalOnSetting(value = "lock.problemdetails.enabled", missing = true)
class ReactiveLockAdvice {

	private final LockResponses responses = new LockResponses();

	private final ApplicationContext context;

	ReactiveLockAdvice(ApplicationContext context) {
		this.context = context;
	}

	/** The result is empty if a handler has written the response itself. */
	@ExceptionHandler({ LockNotAcquiredException.class, LeaseLostException.class, QuorumUnavailableException.class })
	Mono<ResponseEntity<ProblemDetail>> handle(Exception thrown, ServerWebExchange exchange) throws Exception {
		if (LockResponses.failureIn(thrown) == null) {
			throw thrown;
		}
		if (exchange.getAttributes().put(LockResponses.ASKED, true) != null) {
			return answer(thrown);
		}
		Mono<Void> outcome = Mono.error(thrown);
		for (WebExceptionHandler handler : remainingHandlers()) {
			outcome = outcome.onErrorResume((left) -> handler.handle(exchange, left));
		}
		return outcome.then(Mono.<ResponseEntity<ProblemDetail>>empty()).onErrorResume(this::answer);
	}

	/** A handler may have replaced the exception. */
	private Mono<ResponseEntity<ProblemDetail>> answer(Throwable left) {
		Throwable failure = LockResponses.failureIn(left);
		return (failure != null) ? Mono.just(this.responses.to(failure)) : Mono.error(left);
	}

	private List<WebExceptionHandler> remainingHandlers() {
		return this.context.getBeanProvider(WebExceptionHandler.class)
			.orderedStream()
			.takeWhile((handler) -> !isErrorPage(handler))
			.filter((handler) -> !LockResponses.onlyReports(handler))
			.toList();
	}

	/**
	 * Returns whether a handler renders whatever nobody has handled, as the path
	 * {@code /error} does in Spring MVC. The package of its interface differs between
	 * Spring Boot 3.5 and 4.
	 */
	private static boolean isErrorPage(WebExceptionHandler handler) {
		return ClassUtils.getAllInterfacesAsSet(handler)
			.stream()
			.anyMatch((type) -> type.getSimpleName().equals("ErrorWebExceptionHandler"));
	}

}
