package io.quorumlock.spring.schedule.scheduler;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.micrometer.observation.ObservationRegistry;
import org.jspecify.annotations.Nullable;

import org.springframework.core.task.TaskDecorator;
import org.springframework.scheduling.SchedulingAwareRunnable;
import org.springframework.scheduling.support.ScheduledMethodRunnable;
import org.springframework.util.function.SingletonSupplier;

/**
 * One schedule of a task: one {@code @Scheduled} annotation, one task that was registered
 * in code, or the trigger of a dynamic job. Thread-safe.
 */
public final class TaskHandle {

	/** How much earlier than planned a timer may fire, if the clock was set meanwhile. */
	private static final Duration EARLY = Duration.ofMillis(500);

	private final Runnable task;

	private final @Nullable TaskOwner owner;

	private final TaskTiming timing;

	private final Executor scheduler;

	private final Supplier<TaskDecorator> decorator;

	/** Runs on the scheduler's thread before each call of the task. */
	private final Consumer<TaskCall> beginning;

	private volatile @Nullable Future<?> future;

	private @Nullable Instant planned;

	private @Nullable Instant plannedBefore;

	TaskHandle(Runnable task, @Nullable TaskOwner owner, TaskTiming timing, Executor scheduler,
			Supplier<TaskDecorator> decorator, Consumer<TaskCall> beginning) {
		this.task = task;
		this.owner = owner;
		this.timing = timing;
		this.scheduler = scheduler;
		this.decorator = SingletonSupplier.of(decorator);
		this.beginning = beginning;
	}

	/**
	 * Returns the method of the task, or {@code null} if no annotation has declared it.
	 */
	public @Nullable TaskOwner owner() {
		return this.owner;
	}

	/** Returns whether this is the task of a dynamic job. */
	public boolean isDynamic() {
		return this.task instanceof DynamicTask;
	}

	/** Returns whether a {@code SchedulingConfigurer} has registered the task. */
	public boolean isFromCode() {
		return this.owner == null && !isDynamic();
	}

	public TaskTiming timing() {
		return this.timing;
	}

	/** Returns whether the task has a repeating schedule that has not been cancelled. */
	public boolean isRepeating() {
		Future<?> scheduled = this.future;
		return this.timing.kind() != TaskTiming.Kind.ONCE && (scheduled == null || !scheduled.isCancelled());
	}

	/**
	 * Returns whether two tasks are objects of the same class, as tasks are that a loop
	 * has registered.
	 */
	public boolean hasSameCode(TaskHandle other) {
		return TaskOwnerHeuristics.haveSameClass(this.task, other.task);
	}

	/**
	 * Returns for how long Spring's present or next call has been due, which is negative
	 * if it is not due yet.
	 */
	public Duration lateness() {
		return (this.future instanceof Delayed scheduled) ? Duration.ofNanos(-scheduled.getDelay(TimeUnit.NANOSECONDS))
				: Duration.ZERO;
	}

	/** Returns the decorator that the task's scheduler applies to its tasks. */
	public TaskDecorator decorator() {
		return this.decorator.get();
	}

	/**
	 * Submits one extra call of the task to its scheduler.
	 * @param ended runs when the call has returned or thrown
	 * @return {@code false} if the scheduler has been shut down
	 */
	public boolean call(TaskCallReason reason, Runnable ended) {
		return submit(marked(reason, ended));
	}

	/**
	 * Submits other work to the task's scheduler.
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
		return marked(TaskCallReason.TICK, () -> {
		});
	}

	private Runnable marked(TaskCallReason reason, Runnable ended) {
		QualifiedTask marked = new QualifiedTask(this.task, () -> {
			try {
				// A shutdown cancels Spring's own calls, but not a catch-up that is
				// already queued, so skip that here
				if (reason != TaskCallReason.CATCH_UP || isRepeating()) {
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

	/**
	 * Returns the next execution time that the task's trigger has computed most recently,
	 * or {@code null} if there is none.
	 */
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

	@Override
	public String toString() {
		return this.task.toString();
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

	/**
	 * A marked task in the form of a {@link ScheduledMethodRunnable}. Tracing agents look
	 * for that type to name a span after the scheduled method.
	 */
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
