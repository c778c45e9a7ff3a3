package io.quorumlock.spring.schedule.run;

import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.internal.LeaseScope;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.method.AnnotationLookup;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.call.MethodCall;
import io.quorumlock.spring.schedule.scheduler.TaskCall;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.support.AopUtils;
import org.springframework.scheduling.support.DelegatingErrorHandlingRunnable;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/**
 * Warns of a locked method that a repeating task of a {@code TaskScheduler} calls with
 * {@code onContention = SKIP} and no minimum hold. That is how ShedLock runs a task once,
 * but the library sees no schedule here, so an instance whose turn comes after the run
 * repeats it. Only the stack shows such a caller, so a method's stack is searched at its
 * first calls, and ever more rarely after that. Thread-safe.
 */
final class UnseenTaskWarning {

	private static final Logger logger = LoggerFactory.getLogger(UnseenTaskWarning.class);

	/** Spring's schedulers wrap each task in this class. */
	private static final String TASK = DelegatingErrorHandlingRunnable.class.getName();

	private static final String TRIGGER = "org.springframework.scheduling.concurrent.ReschedulingRunnable";

	/** A poller of messages has other work on each instance. */
	private static final String POLLER = "org.springframework.integration.";

	private static final int FIRST_CALLS = 16;

	private final Map<Method, AtomicInteger> calls = new ConcurrentHashMap<>();

	private final WarnOnce warnOnce = new WarnOnce(logger);

	void check(MethodCall call) {
		if (TaskCall.current() != null || !isToBeSearched(call.method()) || !LeaseScope.all().isEmpty()
				|| !isRepeatingTask(StackWalker.getInstance().walk(Stream::toList))) {
			return;
		}
		DistributedLock lock = AnnotationLookup.find(DistributedLock.class, call.targetClass(),
				AopUtils.getMostSpecificMethod(call.method(), call.targetClass()));
		if (lock == null || !lock.minHold().isEmpty()) {
			return;
		}
		String method = InvalidAnnotation.describe(call.targetClass(), call.method());
		this.warnOnce.about(method)
			.log("A task on a TaskScheduler calls {}, whose lock only keeps two calls from overlapping. Another "
					+ "instance may repeat the call right after it has ended. To run it once for each scheduled time, "
					+ "pass the task to Jobs.schedule() instead. Otherwise, set minHold, to \"0s\" if a repeat does no "
					+ "harm", method);
	}

	private boolean isToBeSearched(Method method) {
		AtomicInteger count = this.calls.computeIfAbsent(method, (first) -> new AtomicInteger());
		// A count that is lost in a race does no harm, whereas contention would
		int number = count.getPlain() + 1;
		count.setPlain(number);
		return (number > 0 && number <= FIRST_CALLS) || Integer.bitCount(number) == 1;
	}

	private static boolean isRepeatingTask(List<StackFrame> stack) {
		boolean isTask = false;
		for (StackFrame frame : stack) {
			String type = frame.getClassName();
			if (type.startsWith(POLLER) || type.equals(ScheduledMethodRunnable.class.getName())) {
				return false;
			}
			if (isTask && (type.equals(TRIGGER) || type.equals(FutureTask.class.getName()))) {
				return type.equals(TRIGGER) || frame.getMethodName().equals("runAndReset");
			}
			isTask |= type.equals(TASK);
		}
		// A scheduler with a thread for each call does not show whether its task repeats
		return isTask;
	}

}
