package io.quorumlock.spring.schedule;

import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/** Why a scheduled method is called. */
public enum Trigger {

	/** Spring's scheduler calls it, as it does on all instances. */
	SCHEDULER,

	/** This instance was called before, but could not run the method. */
	RETRY,

	/** This instance has started, or leads now: others may have missed a run. */
	START,

	/** A person wants it to run now. */
	OPERATOR;

	/** Where a call enters a proxy of Spring, with CGLIB and without. */
	private static final Set<String> PROXY_ENTRIES = Set.of(
			"org.springframework.aop.framework.CglibAopProxy$DynamicAdvisedInterceptor",
			"org.springframework.aop.framework.JdkDynamicAopProxy");

	/** What lies between the scheduler and the proxy of a suspending function. */
	private static final List<String> BETWEEN = List.of("kotlin.", "kotlinx.", "reactor.core.",
			"org.springframework.core.CoroutinesUtils");

	private static final ThreadLocal<@Nullable Trigger> NEXT_CALL = new ThreadLocal<>();

	/** Calls a scheduled method, through its proxy, on this thread. */
	void call(Runnable call) {
		NEXT_CALL.set(this);
		try {
			call.run();
		}
		finally {
			NEXT_CALL.remove();
		}
	}

	/**
	 * Why the present call of a scheduled method was made. To be asked once for each
	 * call, by its advice.
	 * @return the trigger, {@code null} if other code of the application calls the method
	 */
	public static @Nullable Trigger ofCall() {
		Trigger trigger = NEXT_CALL.get();
		NEXT_CALL.remove();
		return (trigger != null) ? trigger : isCalledByScheduler() ? SCHEDULER : null;
	}

	/** Whether the scheduler has called the proxy that is the closest to this frame. */
	private static boolean isCalledByScheduler() {
		return StackWalker.getInstance()
			.walk((frames) -> frames.map(StackFrame::getClassName)
				.dropWhile((name) -> !PROXY_ENTRIES.contains(name))
				.dropWhile((name) -> isPartOfProxy(name) || BETWEEN.stream().anyMatch(name::startsWith))
				.findFirst())
			.filter((caller) -> caller.startsWith("org.springframework.scheduling."))
			.isPresent();
	}

	private static boolean isPartOfProxy(String className) {
		return className.startsWith("org.springframework.aop.") || className.contains("$$")
				|| className.contains("$Proxy");
	}

}
