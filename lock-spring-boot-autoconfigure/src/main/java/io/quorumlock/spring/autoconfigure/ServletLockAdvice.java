package io.quorumlock.spring.autoconfigure;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.LeaseLostException;
import io.quorumlock.LockNotAcquiredException;
import io.quorumlock.QuorumUnavailableException;
import io.quorumlock.spring.autoconfigure.condition.ConditionalOnSetting;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication.Type;
import org.springframework.context.ApplicationContext;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;
import org.springframework.web.bind.annotation.ControllerAdvice;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.method.HandlerMethod;
import org.springframework.web.servlet.HandlerExceptionResolver;
import org.springframework.web.servlet.HandlerMapping;
import org.springframework.web.servlet.ModelAndView;
import org.springframework.web.servlet.handler.HandlerExceptionResolverComposite;
import org.springframework.web.servlet.mvc.annotation.ResponseStatusExceptionResolver;
import org.springframework.web.servlet.mvc.method.annotation.ExceptionHandlerExceptionResolver;
import org.springframework.web.servlet.mvc.support.DefaultHandlerExceptionResolver;

/**
 * Answers a request of Spring MVC if the application leaves the failure of a lock
 * unhandled. {@link LockAdviceOrder} makes this the last advice, and it asks the
 * application's remaining resolvers before it answers. A resolver of its own would not be
 * enough, because filters pass their exceptions to Spring's resolver only.
 */
@ControllerAdvice
@ConditionalOnWebApplication(type = Type.SERVLET)
@ConditionalOnClass(ExceptionHandlerExceptionResolver.class)
@ConditionalOnMissingClass("org.springframework.dao.CannotAcquireLockException")
@ConditionalOnSetting(value = "lock.problemdetails.enabled", missing = true)
class ServletLockAdvice {

	private final LockResponses responses = new LockResponses();

	private final ApplicationContext context;

	ServletLockAdvice(ApplicationContext context) {
		this.context = context;
	}

	/** Returns {@code null} if a resolver has written the response itself. */
	@ExceptionHandler({ LockNotAcquiredException.class, LeaseLostException.class, QuorumUnavailableException.class })
	@Nullable Object handle(Exception ex, HttpServletRequest request, HttpServletResponse response) throws Exception {
		Throwable failure = LockResponses.failureIn(ex);
		if (failure == null) {
			throw ex;
		}
		ModelAndView view = askResolvers(ex, request, response);
		if (view == null) {
			return this.responses.to(failure);
		}
		return view.isEmpty() ? null : view;
	}

	private @Nullable ModelAndView askResolvers(Exception ex, HttpServletRequest request,
			HttpServletResponse response) {
		Object matched = request.getAttribute(HandlerMapping.BEST_MATCHING_HANDLER_ATTRIBUTE);
		// Without a handler, a filter has asked Spring's resolver, and no other one
		if (matched == null || request.getAttribute(LockResponses.ASKED) != null) {
			return null;
		}
		request.setAttribute(LockResponses.ASKED, true);
		for (HandlerExceptionResolver resolver : remainingResolvers()) {
			Object handler = (matched instanceof HandlerMethod method) ? method.createWithResolvedBean() : matched;
			ModelAndView view = resolver.resolveException(request, response, handler, ex);
			if (view != null) {
				return view;
			}
		}
		return null;
	}

	/** Returns the application's resolvers that Spring would ask after all advice. */
	private List<HandlerExceptionResolver> remainingResolvers() {
		List<HandlerExceptionResolver> all = new ArrayList<>(BeanFactoryUtils
			.beansOfTypeIncludingAncestors(this.context, HandlerExceptionResolver.class, true, false)
			.values());
		AnnotationAwareOrderComparator.sort(all);
		return all.stream()
			.flatMap((resolver) -> (resolver instanceof HandlerExceptionResolverComposite composite)
					? composite.getExceptionResolvers().stream() : Stream.of(resolver))
			.dropWhile((resolver) -> !(resolver instanceof ExceptionHandlerExceptionResolver))
			.filter((resolver) -> !isStandard(resolver) && !LockResponses.onlyReports(resolver))
			.toList();
	}

	private static boolean isStandard(HandlerExceptionResolver resolver) {
		return resolver instanceof ExceptionHandlerExceptionResolver
				|| resolver.getClass() == ResponseStatusExceptionResolver.class
				|| resolver.getClass() == DefaultHandlerExceptionResolver.class;
	}

}
