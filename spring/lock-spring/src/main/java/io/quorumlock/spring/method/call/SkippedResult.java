package io.quorumlock.spring.method.call;

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import io.quorumlock.spring.method.InvalidAnnotation;
import org.jspecify.annotations.Nullable;

import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;

/**
 * Provides the result of a skipped call, and checks that a return type has such a result.
 */
public final class SkippedResult {

	private SkippedResult() {
	}

	/**
	 * Returns the result of a skipped call.
	 * @return {@code null}, zero, {@code false}, an empty {@link Optional}, an empty
	 * publisher, or a future that is completed with {@code null}
	 */
	@SuppressWarnings("FutureReturnValueIgnored")
	public static @Nullable Object of(Class<?> returnType) {
		if (returnType.isPrimitive() && returnType != void.class) {
			return Array.get(Array.newInstance(returnType, 1), 0);
		}
		if (returnType == Optional.class) {
			return Optional.empty();
		}
		if (CompletionStage.class.isAssignableFrom(returnType)) {
			return CompletableFuture.completedFuture(null);
		}
		ReactiveAdapter adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(returnType);
		return (adapter != null && adapter.supportsEmpty()) ? adapter.getDescriptor().getEmptyValue() : null;
	}

	/**
	 * Refuses to skip a Kotlin function whose caller would get null for a non-null type.
	 * @throws IllegalStateException if the method is such a function
	 */
	static void requireNullable(Method method) {
		if (lacksResult(method)) {
			throw KotlinNullability.missing(method, "the call was skipped",
					"Make the return type nullable, or use THROW instead of SKIP, with a fallbackMethod if you "
							+ "want a default result. For @LeaderOnly, onFollower = SKIP is the default");
		}
	}

	private static boolean lacksResult(Method method) {
		return KotlinNullability.needsValue(method) && of(method.getReturnType()) == null
				&& !KotlinNullability.isFlow(method);
	}

	/**
	 * Reports a method that may be skipped although its return type has no empty value. A
	 * primitive type is a mistake, and a non-null Kotlin type causes a warning.
	 */
	public static void check(String attribute, Class<?> type, Method method, Consumer<InvalidAnnotation> mistakes) {
		Class<?> returnType = method.getReturnType();
		if (returnType.isPrimitive() && returnType != void.class) {
			mistakes.accept(InvalidAnnotation.of(type, method,
					attribute + " = SKIP has no result to return, as the return type is the primitive " + returnType,
					"Return the wrapper type or an Optional, or use " + attribute + " = THROW"));
		}
		else if (lacksResult(method)) {
			KotlinNullability.warn(type, method, attribute + " = SKIP", "Make the return type nullable, or use "
					+ attribute + " = THROW, with a fallbackMethod if you want a default result");
		}
	}

}
