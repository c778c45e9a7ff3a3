package io.quorumlock.spring.schedule.scheduler;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.Executor;

import org.jspecify.annotations.Nullable;

import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * Wraps the {@link TaskDecorator} of a scheduler, so that a task can run in a context
 * that was captured earlier. The captured decoration takes the place of the usual one,
 * because a tracing decorator that is applied twice makes two spans. All other tasks are
 * decorated as before. Thread-safe.
 */
final class CapturingDecorator implements TaskDecorator {

	/** The decoration for the task that the current thread is submitting. */
	private static final ThreadLocal<@Nullable TaskDecorator> REPLACEMENT = new ThreadLocal<>();

	private final TaskDecorator delegate;

	private CapturingDecorator(TaskDecorator delegate) {
		this.delegate = delegate;
	}

	/**
	 * Wraps the decorator of a scheduler, unless it is wrapped already.
	 * @return {@code null} if the scheduler has no decorator, or is of an unknown type
	 */
	static synchronized @Nullable CapturingDecorator installOn(TaskScheduler scheduler) {
		TaskDecorator present = SchedulerFields.decoratorOf(scheduler);
		if (present == null || present == SchedulerFields.NO_DECORATOR) {
			return null;
		}
		if (present instanceof CapturingDecorator installed) {
			return installed;
		}
		CapturingDecorator capturing = new CapturingDecorator(present);
		if (scheduler instanceof ThreadPoolTaskScheduler pool) {
			pool.setTaskDecorator(capturing);
			return capturing;
		}
		if (scheduler instanceof SimpleAsyncTaskScheduler simple) {
			simple.setTaskDecorator(capturing);
			return capturing;
		}
		return null;
	}

	@Override
	public Runnable decorate(Runnable task) {
		TaskDecorator captured = REPLACEMENT.get();
		REPLACEMENT.remove();
		return ((captured != null) ? captured : this.delegate).decorate(task);
	}

	/**
	 * Returns an executor whose tasks run in the context that the calling thread has now.
	 * @param scheduler submits a task in a way that decorates it on the submitting thread
	 */
	Executor capture(Executor scheduler) {
		// Not a thread-local variable, because a decorator may change threads
		Deque<Runnable> entering = new ConcurrentLinkedDeque<>();
		Runnable decorated = this.delegate.decorate(() -> {
			Runnable task = entering.poll();
			if (task != null) {
				task.run();
			}
		});
		TaskDecorator captured = (task) -> () -> {
			entering.push(task);
			decorated.run();
		};
		return (task) -> {
			REPLACEMENT.set(captured);
			try {
				scheduler.execute(task);
			}
			finally {
				REPLACEMENT.remove();
			}
		};
	}

}
