package io.quorumlock.spring.autoconfigure;

import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.transaction.FenceTimeoutException;
import io.quorumlock.spring.transaction.TransactionTimedOutAtFenceException;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.http.ProblemDetail;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.reactive.HandlerResult;
import org.springframework.web.server.ServerWebExchange;

/**
 * Takes the place of the {@link ReactiveLockAdvice} if Spring's transactions are present.
 * It also answers if an open transaction of a former holder blocks a lock.
 */
@ControllerAdvice
@ConditionalOnWebApplication(type = Type.REACTIVE)
@ConditionalOnClass({ HandlerResult.class, CannotAcquireLockException.class })
@ConditionalOnSetting(value = "lock.problemdetails.enabled", missing = true)
class TransactionalReactiveLockAdvice extends ReactiveLockAdvice {

	TransactionalReactiveLockAdvice(ApplicationContext context) {
		super(context);
	}

	@ExceptionHandler({ FenceTimeoutException.class, TransactionTimedOutAtFenceException.class })
	Mono<ResponseEntity<ProblemDetail>> atFence(Exception thrown, ServerWebExchange exchange) throws Exception {
		return handle(thrown, exchange);
	}

}
