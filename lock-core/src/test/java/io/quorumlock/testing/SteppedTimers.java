package io.quorumlock.testing;

import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;

import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;

/**
 * Thread-safe timers without a thread of their own. The test says which thread is the
 * engine thread, and when tasks and timers run.
 */
public final class SteppedTimers implements Timers {

	private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();

	private final Queue<Alarm> alarms = new ConcurrentLinkedQueue<>();

	private volatile @Nullable Thread engineThread;

	private volatile @Nullable Runnable beforeNextTask;

	@Override
	public void execute(Runnable task) {
		Runnable action = this.beforeNextTask;
		if (action != null) {
			this.beforeNextTask = null;
			action.run();
		}
		this.tasks.add(task);
	}

	@Override
	public Timer schedule(long delayNanos, Runnable task) {
		Alarm alarm = new Alarm(delayNanos, task, new AtomicBoolean());
		this.alarms.add(alarm);
		return () -> alarm.cancelled().set(true);
	}

	@Override
	public boolean inThread() {
		return Thread.currentThread() == this.engineThread;
	}

	/** Runs a task as the engine thread. Only one thread at a time may do so. */
	public void asEngine(Runnable task) {
		this.engineThread = Thread.currentThread();
		task.run();
		this.engineThread = null;
	}

	/** Runs tasks as the engine thread until none is queued. */
	public void runTasks() {
		for (Runnable task = this.tasks.poll(); task != null; task = this.tasks.poll()) {
			asEngine(task);
		}
	}

	/** Runs the first task that is queued as the engine thread, and no further tasks. */
	public void runNextTask() {
		asEngine(this.tasks.remove());
	}

	/** Holds up the next thread that queues a task, while an action runs. */
	public void beforeNextTask(Runnable action) {
		this.beforeNextTask = action;
	}

	/**
	 * Returns the tasks of the timers with this delay that are not cancelled. To run such
	 * a task later is to fire a timer whose cancellation came too late.
	 */
	public List<Runnable> setFor(Duration delay) {
		return this.alarms.stream()
			.filter((alarm) -> alarm.delayNanos() == delay.toNanos() && !alarm.cancelled().get())
			.map(Alarm::task)
			.toList();
	}

	private record Alarm(long delayNanos, Runnable task, AtomicBoolean cancelled) {
	}

}
