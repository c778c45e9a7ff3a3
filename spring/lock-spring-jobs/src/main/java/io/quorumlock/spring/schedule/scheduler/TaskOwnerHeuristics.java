package io.quorumlock.spring.schedule.scheduler;

import java.lang.reflect.Method;
import java.util.Collections;
import java.util.List;
import java.util.Set;

import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.util.ClassUtils;

/**
 * Guesses where a task of Spring's scheduler comes from, by its {@code toString()} and by
 * the stack. There is no better way. Spring wraps each task in a private class that
 * passes on only its description, and it does not tell a scheduler whether a task comes
 * from an annotation.
 * <p>
 * If Spring changes the descriptions, no task is found for a job's method, and the job
 * warns of that at startup.
 */
final class TaskOwnerHeuristics {

	/**
	 * The callbacks in which Spring's post-processor schedules the tasks that were
	 * registered in code. Public interfaces of Spring declare both.
	 */
	private static final Set<String> STARTUP_CALLBACKS = Set.of("onApplicationEvent", "afterSingletonsInstantiated");

	private TaskOwnerHeuristics() {
	}

	/** Returns whether a task calls a method with this name, in any class. */
	static boolean callsMethodNamedLike(Runnable task, Method method) {
		return task.toString().endsWith("." + method.getName());
	}

	/** Returns whether a task calls exactly this method. */
	static boolean calls(Runnable task, Method method) {
		return task.toString().equals(ClassUtils.getQualifiedMethodName(method));
	}

	/** Returns whether two tasks wrap objects of the same class. */
	static boolean haveSameClass(Runnable one, Runnable other) {
		return className(one).equals(className(other));
	}

	private static String className(Runnable task) {
		return task.toString().split("[@\\[]", 2)[0];
	}

	/**
	 * Returns whether Spring is making tasks from annotations on this thread, after its
	 * startup. To restart the tasks of a bean that exists, an application passes the bean
	 * to Spring's post-processor again.
	 */
	static boolean isReadingAnnotationsAgain() {
		List<String> methods = StackWalker.getInstance()
			.walk((frames) -> frames
				.filter((frame) -> frame.getClassName().equals(ScheduledAnnotationBeanPostProcessor.class.getName()))
				.map(StackWalker.StackFrame::getMethodName)
				.toList());
		return !methods.isEmpty() && Collections.disjoint(methods, STARTUP_CALLBACKS);
	}

}
