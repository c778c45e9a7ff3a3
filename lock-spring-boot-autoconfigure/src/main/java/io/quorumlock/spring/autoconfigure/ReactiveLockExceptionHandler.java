package io.quorumlock.spring.autoconfigure;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.web.reactive.BindingContext;
import org.springframework.web.reactive.HandlerMapping;
import org.springframework.web.reactive.HandlerResultHandler;
import org.springframework.web.reactive.result.method.InvocableHandlerMethod;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebExceptionHandler;

/**
 * Applies the {@link LockExceptionHandler} in WebFlux, if the application leaves an
 * exception unhandled. This handler has to precede that of Spring Boot, which answers
 * everything. It first asks the application's handlers that lie between the two.
 */
@ConditionalOnWebApplication(type = Type.REACTIVE)
@ConditionalOnClass(HandlerResultHandler.class)
@ConditionalOnSetting(value = "lock.problemdetails.enabled", missing = true)
class ReactiveLockExceptionHandler implements WebExceptionHandler, Ordered {

	private final LockExceptionHandler answers;

	private final ApplicationContext context;

	ReactiveLockExceptionHandler(LockExceptionHandler answers, ApplicationContext context) {
		this.answers = answers;
		this.context = context;
	}

	/** Precedes the handler of Spring Boot, which has the order -1. */
	@Override
	public int getOrder() {
		return -2;
	}

	@Override
	public Mono<Void> handle(ServerWebExchange exchange, Throwable ex) {
		Mono<Void> outcome = Mono.error(ex);
		if (this.answers.methodFor(ex) == null) {
			return outcome;
		}
		for (WebExceptionHandler handler : following()) {
			outcome = outcome.onErrorResume((left) -> handler.handle(exchange, left));
		}
		return outcome.onErrorResume((left) -> answer(exchange, left));
	}

	private List<WebExceptionHandler> following() {
		return this.context.getBeanProvider(WebExceptionHandler.class)
			.orderedStream()
			.dropWhile((handler) -> !(handler instanceof ReactiveLockExceptionHandler))
			.filter((handler) -> !(handler instanceof ReactiveLockExceptionHandler))
			.takeWhile((handler) -> !isDefaultOfSpringBoot(handler.getClass()))
			.toList();
	}

	/** The package of the class differs between Spring Boot 3.5 and 4. */
	private static boolean isDefaultOfSpringBoot(Class<?> type) {
		return type.getName().startsWith("org.springframework.boot.")
				&& type.getSimpleName().equals("DefaultErrorWebExceptionHandler");
	}

	private Mono<Void> answer(ServerWebExchange exchange, Throwable ex) {
		Method method = this.answers.methodFor(ex);
		if (method == null || exchange.getResponse().isCommitted()) {
			return Mono.error(ex);
		}
		exchange.getAttributes().remove(HandlerMapping.PRODUCIBLE_MEDIA_TYPES_ATTRIBUTE);
		exchange.getResponse().getHeaders().clearContentHeaders();
		Object[] causes = Stream.iterate(ex, Objects::nonNull, Throwable::getCause).toArray();
		return new InvocableHandlerMethod(this.answers, method).invoke(exchange, new BindingContext(), causes)
			.flatMap((result) -> this.context.getBeanProvider(HandlerResultHandler.class)
				.orderedStream()
				.filter((writer) -> writer.supports(result))
				.findFirst()
				.map((writer) -> writer.handleResult(exchange, result))
				.orElseGet(() -> Mono.error(ex)));
	}

}
