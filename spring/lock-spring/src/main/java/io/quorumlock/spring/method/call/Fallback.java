package io.quorumlock.spring.method.call;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.spring.method.AnnotationLookup;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.LeasedMethod;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.aop.support.AopUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * The methods that {@code fallbackMethod} names. One of them provides the result of a
 * call whose lease is refused.
 */
public final class Fallback {

	private static final String REMEDY = "Make the return type nullable, or let the fallback return a value";

	/**
	 * The overloads, which differ in the exception that they accept. The most specific
	 * one comes first.
	 */
	private final List<Variant> variants;

	private final Method annotated;

	private Fallback(List<Variant> variants, Method annotated) {
		this.annotated = annotated;
		this.variants = variants;
	}

	public static @Nullable Fallback find(String name, Class<?> type, Method method,
			Class<? extends RuntimeException> refusal, Consumer<InvalidAnnotation> mistakes) {
		if (name.isEmpty()) {
			return null;
		}
		List<Variant> found = Arrays.stream(ReflectionUtils.getUniqueDeclaredMethods(type))
			.filter((candidate) -> isNamed(candidate, name) && !candidate.equals(method))
			.filter((candidate) -> canReturn(method, candidate))
			.flatMap((candidate) -> Variant.of(candidate, method, refusal).stream())
			.sorted(Comparator.comparingInt(Variant::specialty).reversed())
			.toList();
		if (found.isEmpty()) {
			mistakes.accept(InvalidAnnotation.of(type, method, "fallbackMethod = \"" + name + "\" is not found",
					"Write a method of that name in this class, with the same parameters, optionally followed by a "
							+ refusal.getSimpleName() + ", and with the return type "
							+ method.getReturnType().getSimpleName()));
			return null;
		}
		if (KotlinNullability.needsValue(method)
				&& found.stream().map(Variant::method).anyMatch(KotlinNullability::mayLackValue)) {
			KotlinNullability.warn(type, method, "fallbackMethod = \"" + name + "\"", REMEDY);
		}
		return new Fallback(found, method);
	}

	/**
	 * Returns whether a method has the name in its source code. Kotlin appends a suffix
	 * to the name of a function that is internal or uses a value class.
	 */
	private static boolean isNamed(Method candidate, String name) {
		return candidate.getName().equals(name) || (KotlinDetector.isKotlinType(candidate.getDeclaringClass())
				&& !Modifier.isStatic(candidate.getModifiers())
				&& candidate.getName().split("[-$]", 2)[0].equals(name));
	}

	private static boolean canReturn(Method method, Method candidate) {
		if (KotlinDetector.isSuspendingFunction(candidate)) {
			return KotlinDetector.isSuspendingFunction(method);
		}
		if (KotlinDetector.isSuspendingFunction(method)) {
			return ClassUtils.isAssignable(KotlinNullability.declaredType(method), candidate.getReturnType());
		}
		return method.getReturnType().isAssignableFrom(candidate.getReturnType());
	}

	/**
	 * Returns the parameter types, without the continuation that Kotlin adds to a
	 * suspending function.
	 */
	private static List<Class<?>> parameters(Method method) {
		return List.of(method.getParameterTypes())
			.subList(0, method.getParameterCount() - (KotlinDetector.isSuspendingFunction(method) ? 1 : 0));
	}

	/**
	 * Returns a warning for each annotation of the fallback, which is called without the
	 * proxy. The fallback of a lock still runs under the role of the locked method.
	 */
	List<String> unappliedAnnotations(LeasedMethod leased) {
		LeaderOnly held = (leased.annotationType() == DistributedLock.class)
				? AnnotationLookup.find(LeaderOnly.class, leased.type(), leased.method()) : null;
		List<String> warnings = new ArrayList<>();
		for (Variant variant : this.variants) {
			LeaderOnly needed = AnnotatedElementUtils.findMergedAnnotation(variant.method(), LeaderOnly.class);
			boolean hasLock = AnnotatedElementUtils.hasAnnotation(variant.method(), DistributedLock.class);
			if (hasLock || (needed != null && (held == null || !held.role().equals(needed.role())))) {
				warnings.add(InvalidAnnotation.describe(leased.type(), variant.method()) + " is called without the "
						+ "proxy when it serves as a fallback, so its " + (hasLock ? "@DistributedLock" : "@LeaderOnly")
						+ " then has no effect. Move the annotated work to a method of another bean, and call that "
						+ "method from the fallback");
			}
		}
		return warnings;
	}

	/** Calls the most specific overload that accepts the refusal, or else throws it. */
	@Nullable Object call(MethodCall call, RuntimeException refusal) throws Throwable {
		Variant variant = this.variants.stream()
			.filter((each) -> each.takes(refusal))
			.findFirst()
			.orElseThrow(() -> refusal);
		Object result = variant.call(call, refusal);
		if (KotlinNullability.needsValue(this.annotated)) {
			if (result == null) {
				throw noResult(refusal);
			}
			if (KotlinDetector.isSuspendingFunction(this.annotated) && result instanceof Mono<?> later) {
				return later.switchIfEmpty(Mono.error(() -> noResult(refusal)));
			}
		}
		return result;
	}

	private IllegalStateException noResult(RuntimeException refusal) {
		IllegalStateException missing = KotlinNullability.missing(this.annotated, "its fallback returned null", REMEDY);
		missing.initCause(refusal);
		return missing;
	}

	/**
	 * One overload of the fallback method.
	 *
	 * @param exception the type of its parameter for the exception, or {@code null} if it
	 * has none
	 * @param position the index of that parameter
	 */
	private record Variant(Method method, @Nullable Class<?> exception, int position) {

		static List<Variant> of(Method candidate, Method method, Class<? extends RuntimeException> refusal) {
			List<Class<?>> expected = parameters(method);
			List<Class<?>> actual = new ArrayList<>(parameters(candidate));
			if (actual.equals(expected)) {
				return List.of(new Variant(candidate, null, 0));
			}
			if (actual.size() != expected.size() + 1) {
				return List.of();
			}
			int position = expected.size();
			Class<?> exception = actual.remove(position);
			return (actual.equals(expected) && isRefusal(exception, refusal))
					? List.of(new Variant(candidate, exception, position)) : List.of();
		}

		private static boolean isRefusal(Class<?> type, Class<? extends RuntimeException> refusal) {
			return refusal.isAssignableFrom(type)
					|| (Throwable.class.isAssignableFrom(type) && type.isAssignableFrom(refusal));
		}

		int specialty() {
			int depth = 0;
			for (Class<?> type = this.exception; type != null; type = type.getSuperclass()) {
				depth++;
			}
			return depth;
		}

		boolean takes(RuntimeException refusal) {
			return this.exception == null || this.exception.isInstance(refusal);
		}

		@Nullable Object call(MethodCall call, RuntimeException refusal) throws Throwable {
			List<@Nullable Object> arguments = new ArrayList<>(Arrays.asList(call.arguments()));
			if (this.exception != null) {
				arguments.add(this.position, refusal);
			}
			ReflectionUtils.makeAccessible(this.method);
			// Unwraps exceptions, and turns a suspending function into a publisher
			Object result = AopUtils.invokeJoinpointUsingReflection(call.target(), this.method,
					arguments.subList(0, this.method.getParameterCount()).toArray());
			if (arguments.size() == this.method.getParameterCount()) {
				return result;
			}
			// A plain fallback stands in for a suspending function, whose caller expects
			// a publisher
			ReactiveAdapter flow = KotlinNullability.isFlow(this.method)
					? ReactiveAdapterRegistry.getSharedInstance().getAdapter(this.method.getReturnType()) : null;
			return (flow != null) ? flow.toPublisher(result) : Mono.justOrEmpty(result);
		}

	}

}
