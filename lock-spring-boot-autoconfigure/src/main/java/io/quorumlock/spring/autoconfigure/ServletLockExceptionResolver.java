package io.quorumlock.spring.autoconfigure;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.ApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.handler.HandlerExceptionResolverComposite;
import org.springframework.web.servlet.mvc.method.annotation.ExceptionHandlerExceptionResolver;
import org.springframework.web.servlet.mvc.method.annotation.ServletInvocableHandlerMethod;

/**
 * Applies the {@link LockExceptionHandler} in Spring MVC, if the application leaves an
 * exception unhandled. No order is later than that of an unordered bean, so this resolver
 * runs early, and asks the resolvers that follow it before it answers.
 */
@ConditionalOnWebApplication(type = Type.SERVLET)
@ConditionalOnClass(ExceptionHandlerExceptionResolver.class)
@ConditionalOnSetting(value = "lock.problemdetails.enabled", missing = true)
class ServletLockExceptionResolver implements HandlerExceptionResolver, Ordered {

	private final LockExceptionHandler answers;

	private final ApplicationContext context;

	private final Map<ExceptionHandlerExceptionResolver, Responder> responders = new ConcurrentHashMap<>();

	ServletLockExceptionResolver(LockExceptionHandler answers, ApplicationContext context) {
		this.answers = answers;
		this.context = context;
	}

	/** Precedes Spring's own resolvers, which have the order 0. */
	@Override
	public int getOrder() {
		return -1;
	}

	@Override
	public @Nullable ModelAndView resolveException(HttpServletRequest request, HttpServletResponse response,
			@Nullable Object handler, Exception ex) {
		if (this.answers.methodFor(ex) == null) {
			return null;
		}
		Responder responder = null;
		for (HandlerExceptionResolver resolver : following()) {
			if (responder == null && resolver instanceof ExceptionHandlerExceptionResolver standard) {
				responder = this.responders.computeIfAbsent(standard, Responder::new);
				if (responder.replacesStandard) {
					break;
				}
			}
			ModelAndView handled = resolver.resolveException(request, response, handler, ex);
			if (handled != null) {
				return handled;
			}
		}
		return (responder != null) ? responder.resolveException(request, response, handler, ex) : null;
	}

	/** Returns the resolvers that the dispatcher would ask after this one. */
	private List<HandlerExceptionResolver> following() {
		List<HandlerExceptionResolver> all = new ArrayList<>(BeanFactoryUtils
			.beansOfTypeIncludingAncestors(this.context, HandlerExceptionResolver.class, true, false)
			.values());
		AnnotationAwareOrderComparator.sort(all);
		return all.stream()
			.dropWhile((resolver) -> !(resolver instanceof ServletLockExceptionResolver))
			.filter((resolver) -> !(resolver instanceof ServletLockExceptionResolver))
			.flatMap((resolver) -> (resolver instanceof HandlerExceptionResolverComposite composite)
					? composite.getExceptionResolvers().stream() : Stream.of(resolver))
			.toList();
	}

	/** Returns whether a resolver has the last resort of Spring Framework 7.1. */
	private static boolean answersEverything(ExceptionHandlerExceptionResolver resolver) {
		try {
			return (Boolean) ExceptionHandlerExceptionResolver.class
				.getMethod("isRenderUnhandledExceptionsAsProblemDetails")
				.invoke(resolver);
		}
		catch (ReflectiveOperationException ex) {
			return false;
		}
	}

	/**
	 * Writes the answer as Spring's standard resolver would, with the application's
	 * message converters and {@code ResponseBodyAdvice}.
	 */
	private final class Responder extends ExceptionHandlerExceptionResolver {

		/**
		 * Whether the standard resolver must not be asked, because it would answer every
		 * exception. This resolver then looks for the application's handler methods.
		 */
		private final boolean replacesStandard;

		Responder(ExceptionHandlerExceptionResolver standard) {
			this.replacesStandard = answersEverything(standard);
			setContentNegotiationManager(standard.getContentNegotiationManager());
			setArgumentResolvers(Objects.requireNonNull(standard.getArgumentResolvers()).getResolvers());
			setReturnValueHandlers(Objects.requireNonNull(standard.getReturnValueHandlers()).getHandlers());
			if (this.replacesStandard) {
				setApplicationContext(ServletLockExceptionResolver.this.context);
				afterPropertiesSet();
			}
		}

		@Override
		protected boolean hasGlobalExceptionHandlers() {
			return true;
		}

		@Override
		protected @Nullable ServletInvocableHandlerMethod getExceptionHandlerMethod(
				@Nullable HandlerMethod handlerMethod, Exception ex, ServletWebRequest request) {
			ServletInvocableHandlerMethod own = this.replacesStandard
					? super.getExceptionHandlerMethod(handlerMethod, ex, request) : null;
			LockExceptionHandler answers = ServletLockExceptionResolver.this.answers;
			Method method = answers.methodFor(ex);
			return (own != null || method == null) ? own : new ServletInvocableHandlerMethod(answers, method);
		}

	}

}
