package io.quorumlock.spring.method.call;

import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;

import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.ListenerKind;
import kotlin.reflect.KFunction;
import kotlin.reflect.KType;
import kotlin.reflect.KTypeParameter;
import kotlin.reflect.full.KTypes;
import kotlin.reflect.jvm.ReflectJvmMapping;
import org.slf4j.Logger;

import org.springframework.context.event.EventListener;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodParameter;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * Tells whether the declared return type of a Kotlin function allows {@code null}, which
 * is the result of a skipped call. This class can be loaded without Kotlin.
 */
final class KotlinNullability {

	private static final Logger logger = Loggers.get(KotlinNullability.class);

	private static final Map<Method, Boolean> NEEDS_VALUE = new ConcurrentReferenceHashMap<>();

	/**
	 * Warns once for each function. An annotation is read several times, but its warning
	 * is logged only once.
	 */
	private static final ClassValue<WarnOnce> WARN_ONCE = new ClassValue<>() {

		@Override
		protected WarnOnce computeValue(Class<?> type) {
			return new WarnOnce(logger);
		}

	};

	private KotlinNullability() {
	}

	/** Returns whether the function returns a {@code Flow}, suspending or not. */
	static boolean isFlow(Method method) {
		return declaredType(method).getName().equals("kotlinx.coroutines.flow.Flow");
	}

	static Class<?> declaredType(Method method) {
		return KotlinDetector.isSuspendingFunction(method) ? new MethodParameter(method, -1).getParameterType()
				: method.getReturnType();
	}

	/** Returns whether a Kotlin caller would fail if the function returned null. */
	static boolean needsValue(Method method) {
		return isReadable(method) && NEEDS_VALUE.computeIfAbsent(method,
				(unknown) -> !isUnit(method) && Reflection.isNonNull(method) && !isCalledBySpring(method));
	}

	/** Returns whether a Kotlin function is declared to return null or nothing. */
	static boolean mayLackValue(Method method) {
		return isReadable(method) && (isUnit(method) || Reflection.isMarkedNullable(method));
	}

	private static boolean isReadable(Method method) {
		return KotlinDetector.isKotlinReflectPresent() && KotlinDetector.isKotlinType(method.getDeclaringClass());
	}

	private static boolean isUnit(Method method) {
		return List.of("void", "kotlin.Unit").contains(declaredType(method).getName());
	}

	/**
	 * Returns whether the scheduler, the event multicaster or a listener container calls
	 * the function. These callers accept {@code null}, and skipping is routine for them.
	 * Such a function often has a return type only because its body is an expression.
	 */
	private static boolean isCalledBySpring(Method method) {
		return AnnotatedElementUtils.hasAnnotation(method, Scheduled.class)
				|| AnnotatedElementUtils.hasAnnotation(method, Schedules.class)
				|| AnnotatedElementUtils.hasAnnotation(method, EventListener.class)
				|| ListenerKind.of(method.getDeclaringClass(), method) != ListenerKind.NONE;
	}

	/**
	 * Warns, once per function, that an attribute of the annotation can leave the
	 * function without a result.
	 */
	static void warn(Class<?> type, Method method, String setting, String remedy) {
		String function = InvalidAnnotation.describe(type, method);
		WARN_ONCE.get(type)
			.about(function)
			.log("{} has a non-null return type in Kotlin, but {} can leave it without a result. Such a call "
					+ "throws an IllegalStateException. {}", function, setting, remedy);
	}

	/** Returns the exception that a caller gets instead of null. */
	static IllegalStateException missing(Method method, String reason, String remedy) {
		return new IllegalStateException(InvalidAnnotation.describe(method.getDeclaringClass(), method)
				+ " has a non-null return type in Kotlin, but there is no result, because " + reason + ". " + remedy);
	}

	/** Loaded only if {@code kotlin-reflect} is present. */
	private static final class Reflection {

		static boolean isNonNull(Method method) {
			KFunction<?> function = ReflectJvmMapping.getKotlinFunction(method);
			return function != null && !acceptsNull(function.getReturnType());
		}

		static boolean isMarkedNullable(Method method) {
			KFunction<?> function = ReflectJvmMapping.getKotlinFunction(method);
			return function != null && function.getReturnType().isMarkedNullable();
		}

		/**
		 * Returns whether a type accepts {@code null}. Besides a nullable type, a
		 * platform type does, and so does a type parameter whose bounds all accept it.
		 */
		private static boolean acceptsNull(KType type) {
			return KTypes.isSubtypeOf(KTypes.withNullability(type, true), type)
					|| (type.getClassifier() instanceof KTypeParameter parameter
							&& parameter.getUpperBounds().stream().allMatch(Reflection::acceptsNull));
		}

	}

}
