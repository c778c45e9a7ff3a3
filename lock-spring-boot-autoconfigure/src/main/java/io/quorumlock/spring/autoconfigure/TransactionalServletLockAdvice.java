package io.quorumlock.spring.autoconfigure;

import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import io.quorumlock.spring.transaction.FenceTimeoutException;
import io.quorumlock.spring.transaction.TransactionTimedOutAtFenceException;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.ApplicationContext;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.servlet.mvc.method.annotation.ExceptionHandlerExceptionResolver;

/**
 * Takes the place of the {@link ServletLockAdvice} if Spring's transactions are present.
 * It also answers if an open transaction of a former holder blocks a lock.
 */
@ControllerAdvice
@ConditionalOnWebApplication(type = Type.SERVLET)
@ConditionalOnClass({ ExceptionHandlerExceptionResolver.class, CannotAcquireLockException.class })
@ConditionalOnSetting(value = "lock.problemdetails.enabled", missing = true)
class TransactionalServletLockAdvice extends ServletLockAdvice {

	TransactionalServletLockAdvice(ApplicationContext context) {
		super(context);
	}

	@ExceptionHandler({ FenceTimeoutException.class, TransactionTimedOutAtFenceException.class })
	@Nullable Object atFence(Exception ex, HttpServletRequest request, HttpServletResponse response) throws Exception {
		return handle(ex, request, response);
	}

}
