package io.quorumlock.spring.method.call;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.stream.BaseStream;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.LeaderOnly;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.method.LeasedMethod;
import org.jspecify.annotations.Nullable;

import org.springframework.context.annotation.Bean;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.http.HttpEntity;

/**
 * Finds methods that return their work instead of doing it, so that it runs after their
 * lease has ended. The return type usually shows that at startup. If it is as open as
 * {@code Object} or {@code ResponseEntity<?>}, an instance of this class looks at the
 * results of the method instead. Thread-safe.
 */
public final class ReturnedWorkCheck {

	private static final TypeNames ENTITY = new TypeNames("org.springframework.http.HttpEntity");

	private static final TypeNames STARTED = new TypeNames(CompletionStage.class.getName(), Future.class.getName(),
			"kotlinx.coroutines.Job");

	/** Ends the search in a type that contains itself. */
	private static final int MAX_DEPTH = 4;

	private final WarnOnce warnOnce = new WarnOnce(Loggers.get(ReturnedWorkCheck.class));

	private final LeasedMethod method;

	private ReturnedWorkCheck(LeasedMethod method) {
		this.method = method;
	}

	/** Returns the warning for a method whose return type shows such work. */
	public static Optional<String> warning(LeasedMethod method) {
		try {
			return warning(method, resultType(method));
		}
		catch (TypeNotPresentException | LinkageError ex) {
			// A type argument may belong to a library that the application lacks
			return Optional.empty();
		}
	}

	private static Optional<String> warning(LeasedMethod method, ResolvableType type) {
		Class<?> outer = type.toClass();
		ReturnedWork kind = ReturnedWork.of(outer);
		boolean suspends = KotlinDetector.isSuspendingFunction(method.method());
		// The lease lasts until a future or a publisher has ended, but not its content.
		// Of the results of a suspending function, Spring awaits only publishers.
		boolean isAwaited = suspends ? !STARTED.include(outer) : ReturnStyle.of(method.method()) != ReturnStyle.DIRECT;
		if (kind == null || (kind == ReturnedWork.ASYNCHRONOUS && isAwaited)) {
			return (kind == null && !ENTITY.include(outer) && mayBeGetter(method)) ? Optional.empty()
					: inside(method, type);
		}
		if (kind == ReturnedWork.FUNCTION && outer != Callable.class && mayBeGetter(method)) {
			return Optional.empty();
		}
		boolean isErased = kind == ReturnedWork.ASYNCHRONOUS && !suspends && outer != method.method().getReturnType();
		return Optional
			.of(message(method, "returns a " + outer.getSimpleName() + (isErased ? " as a type variable" : ""), kind));
	}

	/** A class with {@code @LeaderOnly} passes the annotation on to its getters too. */
	private static boolean mayBeGetter(LeasedMethod method) {
		return !AnnotatedElementUtils.hasAnnotation(method.method(), method.annotationType());
	}

	private static Optional<String> inside(LeasedMethod method, ResolvableType outer) {
		ResolvableType type = outer;
		for (int depth = 0; depth < MAX_DEPTH && type != ResolvableType.NONE; depth++) {
			// Spring MVC runs the body of a response. A function in any other
			// container is data, such as a task that was claimed from a queue.
			boolean isBody = ENTITY.include(type.toClass());
			type = content(type);
			ReturnedWork kind = ReturnedWork.of(type.toClass());
			if (kind != null && (kind != ReturnedWork.FUNCTION || isBody)) {
				return Optional.of(message(method, "returns a " + type.toClass().getSimpleName() + " inside its "
						+ outer.toClass().getSimpleName(), kind));
			}
		}
		return Optional.empty();
	}

	/** Returns the type that a container holds, or {@link ResolvableType#NONE}. */
	private static ResolvableType content(ResolvableType type) {
		Class<?> raw = type.toClass();
		if (type.isArray()) {
			return type.getComponentType();
		}
		if (ENTITY.include(raw)) {
			return Entities.bodyType(type);
		}
		if (Map.class.isAssignableFrom(raw)) {
			return type.asMap().getGeneric(1);
		}
		for (Class<?> container : List.of(Optional.class, Collection.class, CompletionStage.class)) {
			if (container.isAssignableFrom(raw)) {
				return type.as(container).getGeneric();
			}
		}
		// The windows and groups of a Flux end with that Flux
		ReactiveAdapter adapter = ReactiveAdapterRegistry.getSharedInstance().getAdapter(raw);
		return (adapter != null && !adapter.isMultiValue()) ? type.getGeneric() : ResolvableType.NONE;
	}

	/**
	 * Returns the check for the results of a method, or {@code null} if its return type
	 * says enough.
	 */
	static @Nullable ReturnedWorkCheck ofResults(LeasedMethod method) {
		Class<?> erased = method.method().getReturnType();
		if ((erased != Object.class && !ENTITY.include(erased))
				|| KotlinDetector.isSuspendingFunction(method.method())) {
			return null;
		}
		try {
			ResolvableType type = resultType(method);
			ResolvableType value = ENTITY.include(type.toClass()) ? Entities.bodyType(type) : type;
			return (value.toClass() == Object.class) ? new ReturnedWorkCheck(method) : null;
		}
		catch (TypeNotPresentException | LinkageError ex) {
			return null;
		}
	}

	/** Warns of the first result that is unfinished work. */
	void check(@Nullable Object result) {
		if (result == null || this.warnOnce.hasWarned()) {
			return;
		}
		Object value = ENTITY.include(result.getClass()) ? Entities.body(result) : result;
		if (value == null || (value instanceof Future<?> future && future.isDone())) {
			return;
		}
		Class<?> type = value.getClass();
		// A named class that is also a Callable counts as a value
		if (value instanceof Callable && (type.isSynthetic() || type.isAnonymousClass())) {
			type = Callable.class;
		}
		ReturnedWork kind = ReturnedWork.of(type);
		if (kind != null) {
			this.warnOnce.atWarn().log(message(this.method, "has returned a " + name(type), kind));
		}
	}

	/** Returns the name by which users know a class, such as Mono for its operators. */
	private static String name(Class<?> type) {
		Class<?> parent = type.getSuperclass();
		if (parent != null && ReturnedWork.of(parent) != null) {
			return name(parent);
		}
		for (Class<?> implemented : type.getInterfaces()) {
			if (type.isSynthetic() && ReturnedWork.of(implemented) != null) {
				return implemented.getSimpleName();
			}
		}
		return BaseStream.class.isAssignableFrom(type) ? "Stream" : type.getSimpleName();
	}

	/**
	 * Returns the type of a method's result, or {@code void} if that need not or cannot
	 * be checked.
	 */
	private static ResolvableType resultType(LeasedMethod leased) {
		Method method = leased.method();
		// A @Bean method has a warning of its own, and two annotations get one warning
		if (AnnotatedElementUtils.hasAnnotation(method, Bean.class) || (leased.annotationType() == LeaderOnly.class
				&& AnnotatedElementUtils.hasAnnotation(method, DistributedLock.class))) {
			return ResolvableType.forClass(void.class);
		}
		ResolvableType owner = ResolvableType.forClass(leased.type()).as(method.getDeclaringClass());
		// A suspending function passes its result to its last parameter
		return KotlinDetector.isSuspendingFunction(method)
				? ResolvableType.forType(method.getGenericParameterTypes()[method.getParameterCount() - 1], owner)
					.getGeneric()
				: ResolvableType.forType(method.getGenericReturnType(), owner);
	}

	private static String message(LeasedMethod method, String what, ReturnedWork kind) {
		String end = (method.annotationType() == LeaderOnly.class)
				? "the call on the leader has ended, when another instance may lead" : "the lock has been released";
		return method + " " + what + ", " + kind.problem() + " " + end + ". " + kind.remedy();
	}

	/** Is loaded only if the application has Spring's web support. */
	private static final class Entities {

		static ResolvableType bodyType(ResolvableType entity) {
			return entity.as(HttpEntity.class).getGeneric();
		}

		static @Nullable Object body(Object entity) {
			return ((HttpEntity<?>) entity).getBody();
		}

	}

}
