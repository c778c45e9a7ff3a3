package io.quorumlock.spring.schedule.run;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

import io.quorumlock.LockName;
import io.quorumlock.annotation.DistributedLock;
import io.quorumlock.annotation.OnContention;
import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import io.quorumlock.spring.method.AnnotationLookup;
import io.quorumlock.spring.method.call.MethodCall;
import io.quorumlock.spring.schedule.polling.ApplicationState;
import io.quorumlock.spring.schedule.polling.JobPoller;
import io.quorumlock.spring.schedule.polling.JobRegistry;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.scheduler.TaskCall;
import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.JobDefinitionReader;
import io.quorumlock.spring.schedule.timing.Schedule;
import io.quorumlock.spring.schedule.timing.TaskSchedules;
import io.quorumlock.spring.time.TimeSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.aop.support.AopUtils;

/**
 * Turns a locked method into a job when it is called by a task that was registered in
 * code, for example with {@code addCronTask}. The method then runs on one instance for
 * each tick. It is never caught up, because an extra call would also repeat whatever else
 * the task does. If several tasks call the method, each has its own runs. Thread-safe.
 */
final class ProgrammaticTaskDetector {

	private static final Logger logger = Loggers.get(ProgrammaticTaskDetector.class);

	private final Supplier<JobStore> store;

	private final TimeSource time;

	private final ApplicationState application;

	private final JobRegistry registry;

	private final JobDefinitionReader reader;

	/** The tasks that have called each method. */
	private final Map<String, List<Caller>> callers = new HashMap<>();

	/**
	 * The handlers of each task, by method. The keys are weak, because tasks are
	 * cancelled.
	 */
	private final Map<TaskHandle, Map<String, SkippedTickHandler>> handlers = new WeakHashMap<>();

	private final WarnOnce lostTicks = new WarnOnce(logger);

	/** The methods that cannot be jobs, and therefore run on every instance. */
	private final Set<String> everywhere = ConcurrentHashMap.newKeySet();

	ProgrammaticTaskDetector(Supplier<JobStore> store, TimeSource time, ApplicationState application,
			JobRegistry registry, JobDefinitionReader reader) {
		this.store = store;
		this.time = time;
		this.application = application;
		this.registry = registry;
		this.reader = reader;
	}

	/**
	 * Claims a task's call for a locked method.
	 * @param lock the lock, or {@code null} if it has permits or a key from an expression
	 * @return the call, or {@code null} if the method runs on every instance
	 */
	@Nullable ScheduledCall claim(TaskCall taskCall, MethodCall call, @Nullable LockName lock) {
		Method method = AopUtils.getMostSpecificMethod(call.method(), call.targetClass());
		Schedule schedule = TaskSchedules.ofCall(taskCall.handle(), taskCall.handle().timing().now(this.time));
		JobDefinition job = this.reader.inCode(call.targetClass(), method, schedule);
		Object target = Objects.requireNonNullElse(call.invocation().getThis(), call.targetClass());
		// A method with parameters or keys is no job, because its calls may be different
		// work. Neither is a method with a result, which a skipped call lacks
		if (lock == null || this.everywhere.contains(job.method()) || method.getParameterCount() > 0
				|| method.getReturnType() != void.class
				|| !isOnlyWork(job, new Caller(taskCall.handle(), target, schedule))) {
			runEverywhere(job);
			return null;
		}
		JobPoller poller = this.registry.addFromCode(job, lock);
		poller.job().origin().calledFrom(taskCall.handle());
		Steps steps = taskCall.attachment(this, Steps.class, () -> new Steps(new ArrayList<>()));
		return taskCall.attachment(poller, ScheduledCall.class, () -> {
			TaskHandle handle = taskCall.handle();
			JobDefinition ofTask = (schedule instanceof Schedule.Tick tick && hasSeveralCallers(job))
					? job.with(List.of(TaskSchedules.amongOthers(tick, handle))) : job;
			ScheduledCall scheduled = new ScheduledCall(this.store, this.time, this.application, poller, ofTask,
					taskCall);
			scheduled.onSkip(handler(handle, poller, call.targetClass(), method));
			return steps.add(scheduled);
		});
	}

	private synchronized boolean hasSeveralCallers(JobDefinition job) {
		return this.callers.getOrDefault(job.method(), List.of()).size() > 1;
	}

	private synchronized SkippedTickHandler handler(TaskHandle handle, JobPoller poller, Class<?> type, Method method) {
		return this.handlers.computeIfAbsent(handle, (first) -> new HashMap<>())
			.compute(poller.job().name(), (name, known) -> {
				if (known != null && known.isFor(poller)) {
					return known;
				}
				DistributedLock lock = AnnotationLookup.find(DistributedLock.class, type, method);
				boolean maySkip = lock != null && lock.onContention() == OnContention.SKIP;
				return new SkippedTickHandler(poller, this.time, this.application,
						maySkip ? null : new LostTickWarning(poller, this.time, this.application, this.lostTicks));
			});
	}

	/**
	 * Records a caller of a method, and returns whether all its known callers mean the
	 * same work.
	 */
	private synchronized boolean isOnlyWork(JobDefinition job, Caller caller) {
		List<Caller> known = this.callers.computeIfAbsent(job.method(), (first) -> new ArrayList<>());
		known.removeIf((other) -> !other.handle().isRepeating()
				|| (other.handle() == caller.handle() && other.target() == caller.target()));
		boolean isOnly = known.stream().noneMatch(caller::mayDifferFrom);
		known.add(caller);
		return isOnly;
	}

	private void runEverywhere(JobDefinition job) {
		if (!this.everywhere.add(job.method())) {
			return;
		}
		JobPoller former = this.registry.get(job);
		if (former != null) {
			former.job().origin().calledFrom(null);
		}
		logger.atWarn()
			.addKeyValue("job", job.name())
			.log("A task that was registered in code calls {}, which therefore runs on every instance, one after the "
					+ "other. To run it once for each scheduled time, pass the task to Jobs.schedule() instead, with a "
					+ "key for each tenant or other piece of work. The job takes a lock itself, so remove the method's "
					+ "annotation unless other callers need it", job.method());
	}

	/** The latest call of a method by one task. */
	private record Caller(TaskHandle handle, Object target, Schedule schedule) {

		/**
		 * Returns whether two callers may mean different work, as when they call the
		 * method for different tenants. They count as one job only if they call the same
		 * object, were written as separate tasks, and have triggers that fire at
		 * different times.
		 */
		boolean mayDifferFrom(Caller other) {
			return this.target != other.target || this.handle.hasSameCode(other.handle) || this.schedule.isRelative()
					|| other.schedule.isRelative() || this.schedule.equals(other.schedule);
		}

	}

	/** The locked methods that a task has called for one tick. */
	private record Steps(List<ScheduledCall> calls) {

		/**
		 * Adds the call of a method, and skips it if an earlier method of this tick was
		 * skipped. The instance that runs the first method thus also runs the following
		 * methods, in their order.
		 */
		ScheduledCall add(ScheduledCall call) {
			if (this.calls.stream().anyMatch(ScheduledCall::wasSkipped)) {
				call.skip();
			}
			this.calls.add(call);
			return call;
		}

	}

}
