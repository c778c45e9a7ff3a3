package io.quorumlock.spring.schedule.scheduler;

import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.scheduling.concurrent.SimpleAsyncTaskScheduler;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/**
 * Wraps the scheduler that Spring's {@link ScheduledTaskRegistrar} uses. Each call of a
 * task is then marked with a {@link TaskCall}, and the library can submit extra calls to
 * the same scheduler. No bean is replaced. Thread-safe.
 */
public final class TaskSchedulerDecorator {

	private final ConfigurableListableBeanFactory beans;

	private final TaskOwners owners;

	/** The schedules of annotated methods, by {@link TaskOwner#key}. */
	private final Map<List<String>, List<TaskHandle>> handles = new ConcurrentHashMap<>();

	private final List<Consumer<TaskCall>> listeners = new CopyOnWriteArrayList<>();

	private final List<TaskListener> taskListeners = new CopyOnWriteArrayList<>();

	private final List<Consumer<TaskScheduler>> schedulerListeners = new CopyOnWriteArrayList<>();

	public TaskSchedulerDecorator(ConfigurableListableBeanFactory beans, TaskOwners owners) {
		this.beans = beans;
		this.owners = owners;
	}

	/** Registers the configurer that wraps the scheduler, once all singletons exist. */
	public void install() {
		if (LastConfigurer.register(this.beans, this::wrap)) {
			this.owners.onCreated((owner) -> tasksChanged(owner, true));
		}
	}

	private void wrap(ScheduledTaskRegistrar registrar) {
		TaskScheduler scheduler = registrar.getScheduler();
		if (scheduler != null) {
			TaskScheduler marking = new MarkingScheduler(scheduler);
			registrar.setTaskScheduler(marking);
			this.schedulerListeners.forEach((listener) -> listener.accept(marking));
		}
	}

	/**
	 * Gives a listener the wrapped scheduler, when Spring begins to schedule its tasks.
	 */
	public void onScheduler(Consumer<TaskScheduler> listener) {
		this.schedulerListeners.add(listener);
	}

	/** Calls a listener on the scheduler's thread, before each call of any task. */
	public void onCall(Consumer<TaskCall> listener) {
		this.listeners.add(listener);
	}

	public void onTasksChanged(TaskListener listener) {
		this.taskListeners.add(listener);
	}

	private void tasksChanged(TaskOwner owner, boolean isComplete) {
		this.taskListeners.forEach((listener) -> listener.tasksChanged(owner, isComplete));
	}

	/** Returns the names of the beans with scheduled methods that have been created. */
	public Stream<String> beansWithTasks() {
		return this.owners.beansWithTasks();
	}

	/** Whether the tasks of a bean that has been created call a proxy. */
	public boolean isScheduledThroughProxy(String bean) {
		return this.owners.isScheduledThroughProxy(bean);
	}

	/** Whether Spring has scheduled the same task of a method more than once. */
	public boolean isScheduledTwice(String bean, Method method) {
		return this.owners.isScheduledTwice(bean, method);
	}

	/**
	 * Returns the repeating task handle of a method. If the method has several, it
	 * returns the task handle whose initial delay ends first.
	 */
	public Optional<TaskHandle> handle(String bean, Method method) {
		return handles(bean, method).stream().min(Comparator.comparing((handle) -> handle.timing().notBefore()));
	}

	/**
	 * Returns the repeating task handles of a method that are not cancelled, the oldest
	 * first.
	 */
	public List<TaskHandle> handles(String bean, Method method) {
		return this.handles.getOrDefault(TaskOwner.key(bean, method), List.of())
			.stream()
			.filter(TaskHandle::isRepeating)
			.toList();
	}

	/**
	 * Returns a task handle that calls a task on an executor, for a job that Spring does
	 * not schedule.
	 */
	public TaskHandle withoutScheduler(@Nullable TaskOwner owner, Runnable task, Executor executor) {
		return new TaskHandle(task, owner,
				new TaskTiming(TaskTiming.Kind.TRIGGER, Duration.ZERO, Instant.EPOCH, null, Clock.systemUTC()),
				executor, () -> (work) -> work, this::begin);
	}

	/**
	 * Returns whether a scheduler from {@link #onScheduler} starts a thread for each call
	 * of a dynamic job, however many are running.
	 */
	public static boolean isUnlimited(TaskScheduler scheduler) {
		Runnable unqualified = () -> {
		};
		TaskScheduler actual = (scheduler instanceof MarkingScheduler marking) ? marking.actual.of(unqualified)
				: scheduler;
		return SchedulerResolver.unwrap(actual) instanceof SimpleAsyncTaskScheduler simple
				&& !simple.isThrottleActive();
	}

	private void begin(TaskCall call) {
		this.listeners.forEach((listener) -> listener.accept(call));
	}

	private void keep(TaskHandle handle) {
		TaskOwner owner = handle.owner();
		// The task handles of a prototype are not kept, because each of its instances
		// adds more, and its methods are never jobs
		if (owner != null && !(this.beans.containsBean(owner.bean()) && this.beans.isPrototype(owner.bean()))) {
			this.handles.merge(TaskOwner.key(owner.bean(), owner.method()), List.of(handle), (former,
					added) -> Stream.concat(former.stream().filter(TaskHandle::isRepeating), added.stream()).toList());
			tasksChanged(owner, false);
		}
	}

	/**
	 * Passes each task on to the real scheduler, wrapped so that its calls are marked.
	 */
	private final class MarkingScheduler implements TaskScheduler {

		private final TaskScheduler target;

		private final SchedulerResolver actual;

		private final ExtraCalls extraCalls;

		MarkingScheduler(TaskScheduler target) {
			this.target = target;
			this.extraCalls = new ExtraCalls(target);
			this.actual = new SchedulerResolver(target, TaskSchedulerDecorator.this.beans);
		}

		@Override
		public Clock getClock() {
			return this.target.getClock();
		}

		@Override
		public @Nullable ScheduledFuture<?> schedule(Runnable task, Trigger trigger) {
			TaskHandle handle = handle(task, new TaskTiming(TaskTiming.Kind.TRIGGER, Duration.ZERO, Instant.EPOCH,
					trigger, this.actual.clockOf(task)));
			// Only a task that was registered in code needs to learn its times from the
			// trigger. Other triggers stay unwrapped, because some schedulers look at
			// their type
			Trigger recording = !handle.isFromCode() ? trigger
					: (context) -> handle.plan(trigger.nextExecution(context));
			ScheduledFuture<?> future = this.target.schedule(handle.tick(), recording);
			handle.scheduledAs(future);
			return future;
		}

		@Override
		public ScheduledFuture<?> schedule(Runnable task, Instant start) {
			return start(handle(task, TaskTiming.Kind.ONCE, Duration.ZERO, start),
					(marked) -> this.target.schedule(marked, start));
		}

		@Override
		public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Instant start, Duration period) {
			return start(handle(task, TaskTiming.Kind.FIXED_RATE, period, start),
					(marked) -> this.target.scheduleAtFixedRate(marked, start, period));
		}

		@Override
		public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, Duration period) {
			return start(handle(task, TaskTiming.Kind.FIXED_RATE, period, null),
					(marked) -> this.target.scheduleAtFixedRate(marked, period));
		}

		@Override
		public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Instant start, Duration delay) {
			return start(handle(task, TaskTiming.Kind.FIXED_DELAY, delay, start),
					(marked) -> this.target.scheduleWithFixedDelay(marked, start, delay));
		}

		@Override
		public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, Duration delay) {
			return start(handle(task, TaskTiming.Kind.FIXED_DELAY, delay, null),
					(marked) -> this.target.scheduleWithFixedDelay(marked, delay));
		}

		private ScheduledFuture<?> start(TaskHandle handle, Function<Runnable, ScheduledFuture<?>> schedule) {
			ScheduledFuture<?> future = schedule.apply(handle.tick());
			handle.scheduledAs(future);
			return future;
		}

		private TaskHandle handle(Runnable task, TaskTiming.Kind kind, Duration period, @Nullable Instant start) {
			return handle(task, new TaskTiming(kind, period, Objects.requireNonNullElse(start, Instant.EPOCH), null,
					this.actual.clockOf(task)));
		}

		private TaskHandle handle(Runnable task, TaskTiming timing) {
			TaskSchedulerDecorator decorator = TaskSchedulerDecorator.this;
			TaskOwner owner = (task instanceof DynamicTask) ? null : decorator.owners.of(task);
			Executor extra = (task instanceof DynamicTask) ? this.extraCalls.inCurrentContext(this.actual.of(task))
					: this.extraCalls;
			TaskHandle handle = new TaskHandle(task, owner, timing, extra,
					() -> WorkDecorators.of(this.actual.of(task), decorator.beans), decorator::begin);
			keep(handle);
			if (task instanceof DynamicTask dynamic) {
				dynamic.scheduledWith(handle);
			}
			return handle;
		}

	}

}
