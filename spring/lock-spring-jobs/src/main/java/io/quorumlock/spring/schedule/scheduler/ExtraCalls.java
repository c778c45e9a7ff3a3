package io.quorumlock.spring.schedule.scheduler;

import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.log.Loggers;
import org.slf4j.Logger;

import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.CustomizableThreadFactory;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.support.TaskUtils;

/**
 * Submits calls that are not part of a task's schedule, such as a run that is caught up
 * or started by hand. Submitting never blocks. Thread-safe.
 */
final class ExtraCalls implements Executor {

	private static final Logger logger = Loggers.get(ExtraCalls.class);

	private final TaskScheduler target;

	/** Waits for a scheduler's concurrency limit. It has no thread while it is idle. */
	private final Executor submitter;

	ExtraCalls(TaskScheduler target) {
		this.target = target;
		CustomizableThreadFactory threads = new CustomizableThreadFactory("lock-job-submitter-");
		threads.setDaemon(true);
		this.submitter = new ThreadPoolExecutor(0, 1, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
	}

	/**
	 * Runs a task once, as soon as possible. It uses a trigger, because Spring then
	 * handles the task's exceptions like those of a repeating task.
	 */
	@Override
	@SuppressWarnings("FutureReturnValueIgnored")
	public void execute(Runnable task) {
		AtomicBoolean fired = new AtomicBoolean();
		this.target.schedule(task, (context) -> fired.getAndSet(true) ? null : context.getClock().instant());
	}

	/**
	 * Returns an executor whose calls get the context that the scheduler's decorator
	 * finds on the calling thread now.
	 * @param actual the scheduler to which the calls are routed
	 */
	Executor inCurrentContext(TaskScheduler actual) {
		TaskScheduler inner = SchedulerResolver.unwrap(actual);
		CapturingDecorator decorator = CapturingDecorator.installOn(inner);
		if (decorator == null) {
			return this;
		}
		try {
			if (inner instanceof SimpleAsyncTaskScheduler simple) {
				// A direct call would miss what a wrapper or a subclass adds
				return (actual.getClass() == SimpleAsyncTaskScheduler.class) ? directly(simple, decorator) : this;
			}
			return decorator.capture(this);
		}
		catch (RuntimeException ex) {
			logger.debug("The TaskDecorator accepts only the scheduler's own tasks, so no context is kept", ex);
			return this;
		}
	}

	/** Does without a trigger, whose tasks this scheduler decorates on its own thread. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private Executor directly(SimpleAsyncTaskScheduler scheduler, CapturingDecorator decorator) {
		Executor captured = decorator.capture(scheduler::submit);
		return (task) -> this.submitter.execute(() -> {
			try {
				// A stopped scheduler holds back only the tasks of its triggers
				(scheduler.isRunning() ? captured : this).execute(task);
			}
			catch (RejectedExecutionException ex) {
				if (scheduler.isRunning()) {
					TaskUtils.LOG_AND_SUPPRESS_ERROR_HANDLER.handleError(ex);
				}
			}
		});
	}

}
