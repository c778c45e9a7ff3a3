package io.quorumlock.spring.schedule;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import io.quorumlock.LockName;
import io.quorumlock.spring.method.call.MethodCall;
import io.quorumlock.spring.scheduler.TaskCall;
import io.quorumlock.spring.scheduler.TaskSlot;
import io.quorumlock.spring.scheduler.TaskTiming;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.support.AopUtils;

/**
 * Makes jobs of locked methods that are called by a task which was registered in code,
 * for example with {@code addCronTask}. Such a task may do other work too, so its method
 * runs once for each tick, and is never caught up. Thread-safe.
 */
final class TasksInCode {

	private static final Logger logger = LoggerFactory.getLogger(TasksInCode.class);

	private final JobHost host;

	private final JobRegistry registry;

	private final ScheduledJobReader reader;

	/** The object whose method is the job, by class and method. */
	private final Map<String, Object> targets = new ConcurrentHashMap<>();

	private final Set<String> everywhere = ConcurrentHashMap.newKeySet();

	TasksInCode(JobHost host, JobRegistry registry, ScheduledJobReader reader) {
		this.host = host;
		this.registry = registry;
		this.reader = reader;
	}

	/**
	 * Claims a task's call for a locked method.
	 * @param lock the lock, or {@code null} if its key comes from an expression
	 * @return the call, or {@code null} if the method runs on every instance
	 */
	@Nullable ScheduledCall claim(TaskCall mark, MethodCall call, @Nullable LockName lock) {
		Method method = AopUtils.getMostSpecificMethod(call.method(), call.targetClass());
		ScheduledJob job = this.reader.inCode(call.targetClass(), method, schedule(mark.slot()));
		Object target = Objects.requireNonNullElse(call.invocation().getThis(), call.targetClass());
		// Calls that differ in arguments, keys or objects are different work, and a
		// skipped call has no result
		if (lock == null || method.getParameterCount() > 0 || method.getReturnType() != void.class
				|| this.targets.computeIfAbsent(job.method(), (first) -> target) != target) {
			if (this.everywhere.add(job.method())) {
				logger.atWarn()
					.addKeyValue("job", job.name())
					.log("A task that was registered in code calls {}, which therefore runs on every instance, one "
							+ "after the other. To run it once for each tick, let the task call a void method of a "
							+ "singleton that has @DistributedLock, no parameters and no key", job.method());
			}
		}
		if (lock == null || this.everywhere.contains(job.method())) {
			return null;
		}
		JobWatch watch = this.registry.addFromCode(job, lock);
		watch.calledFrom(mark.slot());
		return mark.attachment(watch, ScheduledCall.class, () -> new ScheduledCall(this.host, watch, job, mark));
	}

	private Schedule schedule(TaskSlot slot) {
		TaskTiming timing = slot.timing();
		return switch (timing.kind()) {
			case FIXED_RATE -> new Schedule.Rate(timing.period());
			case FIXED_DELAY -> new Schedule.Delay(timing.period());
			case TRIGGER, ONCE -> new Schedule.Tick(slot.firedAt(this.host.time().now()));
		};
	}

}
