package io.quorumlock.spring.method.call;

import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

import io.quorumlock.annotation.OnLeaseLost;
import io.quorumlock.spring.method.InvalidAnnotation;

import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.ClassUtils;

/**
 * Says when the work of a method ends, which depends on its return type.
 */
public enum ReturnStyle {

	/** The work ends when the method returns. */
	DIRECT,
	/** The work ends when the returned {@link CompletionStage} completes. */
	STAGE,
	/**
	 * The work ends when a subscription to the returned publisher ends. This includes
	 * Kotlin's suspending functions, which Spring turns into publishers.
	 */
	PUBLISHER,
	/**
	 * The end of the work cannot be observed, as with a plain {@code Future}. Such a
	 * method cannot be annotated.
	 */
	UNKNOWN;

	private static final boolean REACTOR_PRESENT = ClassUtils.isPresent("reactor.core.publisher.Flux",
			ReturnStyle.class.getClassLoader());

	public static ReturnStyle of(Method method) {
		Class<?> type = method.getReturnType();
		if (CompletionStage.class.isAssignableFrom(type)) {
			// The caller receives a LeasedStage, so the return type must allow a
			// CompletableFuture
			return type.isAssignableFrom(CompletableFuture.class) ? STAGE : UNKNOWN;
		}
		if (ReactiveAdapterRegistry.getSharedInstance().getAdapter(type) != null
				|| KotlinDetector.isSuspendingFunction(method)) {
			return REACTOR_PRESENT ? PUBLISHER : UNKNOWN;
		}
		return (Future.class.isAssignableFrom(type) || Flow.Publisher.class.isAssignableFrom(type)) ? UNKNOWN : DIRECT;
	}

	/** Reports a method whose end cannot be observed. */
	public static void check(String annotation, Class<?> type, Method method, Consumer<InvalidAnnotation> mistakes) {
		if (of(method) == UNKNOWN) {
			mistakes.accept(InvalidAnnotation.of(type, method,
					"it returns " + method.getReturnType().getSimpleName() + ", so the work continues after the "
							+ "method of " + annotation + " has returned, and its end cannot be observed",
					"Return a CompletionStage or CompletableFuture, or the plain result. A reactive type or a "
							+ "suspending function needs Reactor on the class path"));
		}
	}

	/** Reports a reaction to a lost lease that does not suit the method. */
	public void checkOnLeaseLost(OnLeaseLost onLeaseLost, BiConsumer<String, String> mistakes) {
		if (onLeaseLost == OnLeaseLost.INTERRUPT && this == PUBLISHER) {
			mistakes.accept("onLeaseLost = INTERRUPT has no thread to interrupt, as the method returns a publisher",
					"Use onLeaseLost = CANCEL");
		}
	}

}
