package io.quorumlock.quorum.order;

import java.lang.reflect.Proxy;
import java.util.Objects;
import java.util.regex.Pattern;

/** What the class of a stack frame means for the search for a {@link CodePlace}. */
enum FrameKind {

	/** The application's own code. */
	APPLICATION,

	/** This library, the JDK, or a framework that passes calls on. */
	INFRASTRUCTURE,

	/** Spring's class that calls the interceptors of a method one after the other. */
	ADVICE_CHAIN,

	/** A generated proxy. */
	PROXY,

	/** Kotlin's class that starts and resumes coroutines. */
	COROUTINE_START;

	private static final Pattern FRAMEWORKS = Pattern.compile("(java|javax|jakarta|jdk|sun|kotlinx?|reactor"
			+ "|org\\.(springframework|aspectj|apache|reactivestreams)|net\\.javacrumbs\\.shedlock"
			+ "|io\\.(micrometer|reactivex|netty|smallrye\\.mutiny|github\\.resilience4j))\\..*");

	/** The packages of this library that a request can pass through. */
	private static final Pattern OWN_PACKAGES = Pattern
		.compile("io\\.quorumlock(\\.(annotation|election|internal|job|kotlin|listener|quorum|shedlock|spring"
				+ "|template|test|time)(\\..+)?)?");

	/** Holds ordinals, because a constant would tie this library to the JDK's classes. */
	private static final ClassValue<Integer> KINDS = new ClassValue<>() {

		@Override
		@SuppressWarnings("EnumOrdinal")
		protected Integer computeValue(Class<?> type) {
			return classify(type).ordinal();
		}

	};

	private static final FrameKind[] ALL = values();

	static FrameKind of(Class<?> type) {
		return ALL[KINDS.get(type)];
	}

	private static FrameKind classify(Class<?> type) {
		String name = type.getName();
		if (name.contains("$$SpringCGLIB$$") || Proxy.isProxyClass(type)) {
			return PROXY;
		}
		if (name.equals("org.springframework.aop.framework.ReflectiveMethodInvocation")) {
			return ADVICE_CHAIN;
		}
		if (name.equals("kotlin.coroutines.jvm.internal.BaseContinuationImpl")) {
			return COROUTINE_START;
		}
		return (FRAMEWORKS.matcher(name).matches() || isOwn(type)) ? INFRASTRUCTURE : APPLICATION;
	}

	/**
	 * Returns whether a class is part of this library. Other code can use the same
	 * package, so the class must also come from the library's jar. Each package of the
	 * library has its {@code package-info} there.
	 */
	private static boolean isOwn(Class<?> type) {
		if (!OWN_PACKAGES.matcher(type.getPackageName()).matches()) {
			return false;
		}
		try {
			return haveSameSource(type, FrameKind.class) || haveSameSource(type,
					Class.forName(type.getPackageName() + ".package-info", false, type.getClassLoader()));
		}
		catch (ClassNotFoundException ex) {
			return false;
		}
	}

	private static boolean haveSameSource(Class<?> one, Class<?> other) {
		return Objects.equals(one.getProtectionDomain().getCodeSource(), other.getProtectionDomain().getCodeSource());
	}

}
