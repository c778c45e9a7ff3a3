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
import io.quorumlock.job.internal.RunScope;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.method.AnnotationLookup;
import io.quorumlock.spring.method.InvalidAnnotation;
import io.quorumlock.spring.method.call.MethodCall;
import io.quorumlock.spring.schedule.scheduler.TaskCall;
import org.slf4j.Logger;

import org.springframework.aop.support.AopUtils;
import org.springframework.scheduling.support.DelegatingErrorHandlingRunnable;
import org.springframework.scheduling.support.ScheduledMethodRunnable;

/**
 * Warns of two callers of a method that has {@code onContention = SKIP} and no minimum
 * hold, which is how ShedLock runs a task once:
 * <ul>
 * <li>A repeating task of a {@code TaskScheduler}. The library sees no schedule there, so
 * an instance whose turn comes after the run repeats it.</li>
 * <li>A dynamic job with a key, if the method's lock has none. The jobs of different keys
 * then skip each other's work.</li>
 * </ul>
 * Only the stack shows a {@code TaskScheduler}, so a method is checked at its first
 * calls, and ever more rarely after that. Thread-safe.
 */
final class SkippingCallCheck {

	private static final Logger logger = Loggers.get(SkippingCallCheck.class);

	/** Spring's schedulers wrap each task in this class. */
	private static final String TASK = DelegatingErrorHandlingRunnable.class.getName();

	private static final String TRIGGER = "org.springframework.scheduling.concurrent.ReschedulingRunnable";

	/** A poller of messages has other work on each instance. */
	private static final String POLLER = "org.springframework.integration.";

	private static final int FIRST_CALLS = 16;

	/** After so many calls from tasks of an unknown kind, a task is assumed to repeat. */
	private static final int REPEATS = 3;

	private final Map<Method, Calls> calls = new ConcurrentHashMap<>();

	private final WarnOnce warnOnce = new WarnOnce(logger);

	void check(MethodCall call) {
		TaskCall taskCall = TaskCall.current();
		if (taskCall != null && !taskCall.handle().isDynamic()) {
			return;
		}
		Calls ofMethod = this.calls.computeIfAbsent(call.method(), (first) -> new Calls());
		if (!ofMethod.isToBeChecked()) {
			return;
		}
		DistributedLock lock = AnnotationLookup.find(DistributedLock.class, call.targetClass(),
				AopUtils.getMostSpecificMethod(call.method(), call.targetClass()));
		if (lock == null || !lock.minHold().isEmpty()) {
			return;
		}
		if (taskCall != null) {
			checkInJob(call, lock);
		}
		else if (LeaseScope.all().isEmpty()) {
			checkOnScheduler(call, lock, ofMethod);
		}
	}

	private void checkInJob(MethodCall call, DistributedLock lock) {
		if (lock.key().isEmpty() && LeaseScope.all()
			.stream()
			.anyMatch((lease) -> lease instanceof RunScope.Carrier && !lease.lock().keys().isEmpty())) {
			String method = InvalidAnnotation.describe(call.targetClass(), call.method());
			this.warnOnce.about(List.of(method))
				.log("A job with a key calls {}, whose lock has no key. While the job of another key holds that lock, "
						+ "the call is skipped, and its work is lost. The job has a lock of its own, so remove the "
						+ "annotation, or remove its onContention = SKIP. If skipping does no harm, set minHold "
						+ "to \"0s\"", method);
		}
	}

	private void checkOnScheduler(MethodCall call, DistributedLock lock, Calls ofMethod) {
		Caller caller = callerIn(StackWalker.getInstance().walk(Stream::toList));
		// With a key, tasks that run only once are likely to have different work
		if (caller == Caller.REPEATING_TASK || (caller == Caller.UNKNOWN_TASK && lock.key().isEmpty()
				&& ofMethod.fromUnknownTasks.incrementAndGet() >= REPEATS)) {
			String method = InvalidAnnotation.describe(call.targetClass(), call.method());
			this.warnOnce.about(method)
				.log("A task on a TaskScheduler calls {}, whose lock only keeps two calls from overlapping. Another "
						+ "instance may repeat the call right after it has ended. To run it once for each scheduled "
						+ "time, pass the task to Jobs.schedule() instead, and remove the annotation. Otherwise, set "
						+ "minHold, to \"0s\" if a repeat does no harm", method);
		}
	}

	private static Caller callerIn(List<StackFrame> stack) {
		boolean isTask = false;
		for (StackFrame frame : stack) {
			String type = frame.getClassName();
			if (type.startsWith(POLLER) || type.equals(ScheduledMethodRunnable.class.getName())) {
				return Caller.OTHER;
			}
			if (isTask && (type.equals(TRIGGER) || type.equals(FutureTask.class.getName()))) {
				return (type.equals(TRIGGER) || frame.getMethodName().equals("runAndReset")) ? Caller.REPEATING_TASK
						: Caller.OTHER;
			}
			isTask |= type.equals(TASK);
		}
		return isTask ? Caller.UNKNOWN_TASK : Caller.OTHER;
	}

	private enum Caller {

		REPEATING_TASK,

		/**
		 * A scheduler with a thread for each call does not show whether a task repeats.
		 */
		UNKNOWN_TASK,

		OTHER

	}

	/** The counts of one method's calls. */
	private static final class Calls {

		private final AtomicInteger fromUnknownTasks = new AtomicInteger();

		/** A count that is lost in a race does no harm, whereas contention would. */
		private int all;

		boolean isToBeChecked() {
			int number = ++this.all;
			return (number > 0 && number <= FIRST_CALLS) || Integer.bitCount(number) == 1;
		}

	}

}
