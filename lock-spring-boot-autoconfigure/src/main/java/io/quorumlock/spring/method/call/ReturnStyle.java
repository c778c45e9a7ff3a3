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

/** When the work of a method ends, by its return type. */
public enum ReturnStyle {

	/** When the method returns. */
	DIRECT, STAGE,
	/**
	 * When the returned publisher is complete, after it was subscribed to; also for a
	 * suspending function of Kotlin, which Spring turns into one.
	 */
	PUBLISHER,
	/** At a time that cannot be observed from outside. */
	UNKNOWN;

	private static final boolean REACTOR_PRESENT = ClassUtils.isPresent("reactor.core.publisher.Flux",
			ReturnStyle.class.getClassLoader());

	/** When the work of a method ends. */
	public static ReturnStyle of(Method method) {
		Class<?> type = method.getReturnType();
		if (CompletionStage.class.isAssignableFrom(type)) {
			// The caller gets a CompletableFuture instead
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
					"Return a CompletionStage or CompletableFuture, or the plain result"));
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
