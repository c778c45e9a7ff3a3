package io.quorumlock.spring.scheduler;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;

import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.function.SingletonSupplier;

/**
 * One schedule of a task: one {@code @Scheduled} annotation, or one task that was
 * registered in code. Thread-safe.
 */
public final class TaskSlot {

	/** How much earlier than planned a timer may fire, if the clock was set meanwhile. */
	private static final Duration EARLY = Duration.ofMillis(500);

	private final Runnable task;

	private final @Nullable TaskOwner owner;

	private final TaskTiming timing;

	private final Executor scheduler;

	private final Supplier<TaskDecorator> decorator;

	private final Consumer<TaskCall> beginning;

	private volatile @Nullable Future<?> future;

	private @Nullable Instant planned;

	private @Nullable Instant plannedBefore;

	TaskSlot(Runnable task, @Nullable TaskOwner owner, TaskTiming timing, Executor scheduler,
			Supplier<TaskDecorator> decorator, Consumer<TaskCall> beginning) {
		this.task = task;
		this.owner = owner;
		this.timing = timing;
		this.scheduler = scheduler;
		this.decorator = SingletonSupplier.of(decorator);
		this.beginning = beginning;
	}

	/** Returns the method of the task, or {@code null} if it was registered in code. */
	public @Nullable TaskOwner owner() {
		return this.owner;
	}

	public TaskTiming timing() {
		return this.timing;
	}

	/** Whether Spring still runs the task again and again. */
	public boolean isRepeating() {
		Future<?> scheduled = this.future;
		return this.timing.kind() != TaskTiming.Kind.ONCE && (scheduled == null || !scheduled.isCancelled());
	}

	/**
	 * Whether two tasks are objects of one class, as those are that a loop has
	 * registered. Spring hides a task, but passes its description on.
	 */
	public boolean hasSameCode(TaskSlot other) {
		return code().equals(other.code());
	}

	private String code() {
		return this.task.toString().split("[@\\[]", 2)[0];
	}

	/** Returns the decorator that the task's scheduler applies to its tasks. */
	public TaskDecorator decorator() {
		return this.decorator.get();
	}

	/**
	 * Hands one more call of the task to its scheduler.
	 * @param ended runs when the call has returned or thrown
	 * @return {@code false} if the scheduler has been shut down
	 */
	public boolean call(CallReason reason, Runnable ended) {
		return submit(marked(reason, ended));
	}

	/**
	 * Hands other work to the task's scheduler.
	 * @return {@code false} if the scheduler has been shut down
	 */
	public boolean execute(Runnable work) {
		return submit(new QualifiedTask(this.task, work));
	}

	private boolean submit(Runnable work) {
		try {
			this.scheduler.execute(work);
			return true;
		}
		catch (RejectedExecutionException ex) {
			return false;
		}
	}

	/** Returns the task that the scheduler runs in place of Spring's own. */
	Runnable tick() {
		return marked(CallReason.TICK, () -> {
		});
	}

	private Runnable marked(CallReason reason, Runnable ended) {
		QualifiedTask marked = new QualifiedTask(this.task, () -> {
			try {
				// A shutdown cancels Spring's own calls, while ours may still be queued
				if (reason != CallReason.CATCH_UP || isRepeating()) {
					new TaskCall(this, reason).run(this.beginning, this.task);
				}
			}
			finally {
				ended.run();
			}
		});
		return (this.owner != null) ? new MethodTask(this.owner, marked) : marked;
	}

	void scheduledAs(@Nullable Future<?> scheduled) {
		this.future = scheduled;
	}

	synchronized @Nullable Instant plan(@Nullable Instant next) {
		this.plannedBefore = this.planned;
		this.planned = next;
		return next;
	}

	/** Returns the time that the task's trigger has named last. */
	public synchronized @Nullable Instant planned() {
		return this.planned;
	}

	/**
	 * Returns the time for which the trigger has fired. A scheduler that starts a thread
	 * for each call may already have asked the trigger for the next time.
	 */
	public synchronized Instant firedAt(Instant now) {
		Instant next = this.planned;
		if (next != null && !next.isAfter(now.plus(EARLY))) {
			return next;
		}
		return Objects.requireNonNullElse(this.plannedBefore, now);
	}

	/** Work that goes to the same scheduler as a task, and is described like it. */
	private record QualifiedTask(Runnable task, Runnable work) implements SchedulingAwareRunnable {

		@Override
		public void run() {
			this.work.run();
		}

		@Override
		public @Nullable String getQualifier() {
			return (this.task instanceof SchedulingAwareRunnable aware) ? aware.getQualifier() : null;
		}

		@Override
		public boolean isLongLived() {
			return this.task instanceof SchedulingAwareRunnable aware && aware.isLongLived();
		}

		@Override
		public String toString() {
			return this.task.toString();
		}

	}

	/** Tracing agents name a span after the method of this type of task. */
	private static final class MethodTask extends ScheduledMethodRunnable {

		private final QualifiedTask marked;

		MethodTask(TaskOwner owner, QualifiedTask marked) {
			super(owner.target(), owner.method(), marked.getQualifier(), () -> ObservationRegistry.NOOP);
			this.marked = marked;
		}

		@Override
		public void run() {
			this.marked.run();
		}

	}

}
