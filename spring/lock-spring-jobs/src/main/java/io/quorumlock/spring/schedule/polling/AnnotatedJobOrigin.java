package io.quorumlock.spring.schedule.polling;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.boot.BootVersion;
import io.quorumlock.spring.method.call.BeanMethod;
import io.quorumlock.spring.method.job.JobLock;
import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.schedule.scheduler.TaskOwner;
import io.quorumlock.spring.schedule.scheduler.TaskSchedulerDecorator;
import io.quorumlock.spring.schedule.stored.SavedRun;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.TaskSchedules;
import io.quorumlock.spring.time.TimeSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.ReflectionUtils;

/** The origin of a job whose method is {@code @Scheduled}. */
final class AnnotatedJobOrigin implements JobOrigin {

	private static final Logger logger = Loggers.get(AnnotatedJobOrigin.class);

	private final BeanMethod method;

	private final TaskSchedulerDecorator decorator;

	private final BeanFactory beans;

	private final TimeSource time;

	private final CurrentSchedule schedule;

	/** The task from code that calls the method since its own tasks were cancelled. */
	private final ProgrammaticJobOrigin successor;

	AnnotatedJobOrigin(JobDefinition declared, BeanMethod method, CurrentSchedule schedule,
			TaskSchedulerDecorator decorator, BeanFactory beans, TimeSource time) {
		this.method = method;
		this.decorator = decorator;
		this.beans = beans;
		this.time = time;
		this.schedule = schedule;
		this.successor = new ProgrammaticJobOrigin(declared, time);
	}

	CurrentSchedule schedule() {
		return this.schedule;
	}

	@Override
	public JobDefinition definition() {
		return this.schedule.definition();
	}

	@Override
	public Instant now() {
		return this.schedule.now();
	}

	@Override
	public @Nullable TaskHandle handle() {
		return this.decorator.handle(this.method.bean(), this.method.method()).orElse(null);
	}

	@Override
	public @Nullable TaskHandle handleForOperator() {
		return Objects.requireNonNullElseGet(handle(), this::withoutScheduler);
	}

	@Override
	public void calledFrom(@Nullable TaskHandle handle) {
		// The job keeps the handle of the method's own task
	}

	@Override
	public @Nullable JobDefinition claim(TaskHandle handle) {
		TaskOwner owner = handle.owner();
		JobDefinition job = definition();
		if (owner == null) {
			return (job.isEnabled() && handle() == null) ? claimWithoutOwner(job, handle) : null;
		}
		if (!owner.is(this.method.bean(), this.method.method())) {
			return null;
		}
		// A call that was under way when Spring replaced its task is not a tick of the
		// new schedule
		return (handle.isRepeating() || handle() == null) ? job : job.with(List.of());
	}

	private JobDefinition claimWithoutOwner(JobDefinition job, TaskHandle handle) {
		if (!this.schedule.hasHadTasks()) {
			// This may be the method's own task, which was not recognized
			return job;
		}
		this.successor.calledFrom(handle);
		return job.with(List.of(TaskSchedules.ofCall(handle, now())));
	}

	@Override
	public boolean isDeclaredBy(String bean) {
		return this.method.bean().equals(bean);
	}

	@Override
	public boolean isExpected() {
		// A bean that is lazy, or whose scope was refreshed, has no task handle
		return handle() != null || (this.successor.handle() == null && BootVersion.isScheduling(this.beans));
	}

	@Override
	public Optional<Instant> plannedByTrigger() {
		return (handle() == null) ? this.successor.plannedByTrigger() : Optional.empty();
	}

	@Override
	public CompletableFuture<?> register() {
		return this.schedule.register().register();
	}

	@Override
	public CompletableFuture<?> reassert() {
		return (handle() != null) ? this.schedule.register().reassert() : CompletableFuture.completedFuture(null);
	}

	@Override
	public CompletableFuture<Boolean> isRecovering() {
		return this.schedule.register().isRecovering();
	}

	@Override
	public @Nullable Instant inForceSince(SavedRun.@Nullable Last last) {
		return this.schedule.register().inForceSince(last);
	}

	/**
	 * Warns if Spring calls a job's method without its proxy, or if no task was found for
	 * it. A lazy bean that does not exist yet is not checked, because Spring schedules
	 * its methods only once it has been created.
	 */
	@Override
	public void warnIfUnscheduled(JobLock lock) {
		if (this.decorator.beansWithTasks().noneMatch(this.method.bean()::equals)) {
			return;
		}
		if (!lock.hasRounds() && !this.decorator.isScheduledThroughProxy(this.method.bean())) {
			logger.atWarn()
				.addKeyValue("job", definition().name())
				.log("Spring calls {} without its proxy, so it runs on every instance WITHOUT its lock. This happens "
						+ "to a bean in a circular reference. Break the cycle, or move the method to another bean",
						this.method);
		}
		if (handle() == null) {
			logger.atWarn()
				.addKeyValue("job", definition().name())
				.log("No task of Spring's scheduler was found for {}, so its missed runs are not caught up, and it "
						+ "may run on every instance. Let Spring schedule it, and do not start the "
						+ "ScheduledTaskRegistrar in a SchedulingConfigurer", this.method);
		}
		if (this.decorator.isScheduledTwice(this.method.bean(), this.method.method())) {
			logger.atWarn()
				.addKeyValue("job", definition().name())
				.log("Spring has scheduled {} twice, so it also runs on every instance, even while it is paused. Do "
						+ "not call afterPropertiesSet() on the ScheduledTaskRegistrar, because Spring calls it after "
						+ "each SchedulingConfigurer has run", this.method);
		}
	}

	/**
	 * Returns a task handle that calls a method on a new thread. It is used for an
	 * operator's run if Spring does not schedule the method on this instance.
	 */
	private TaskHandle withoutScheduler() {
		return this.decorator.withoutScheduler(new TaskOwner(this.method.bean(), this.method, this.method.method()),
				() -> {
					try {
						this.method.call(this.beans);
					}
					catch (Throwable ex) {
						ReflectionUtils.rethrowRuntimeException(ex);
					}
				}, JobHelperThreads.executor(this.time, definition().name(), this.method));
	}

}
