package io.quorumlock.verification.jobs.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongUnaryOperator;

/**
 * A pool of simulated threads that queues, repeats and shuts down as a
 * {@link ScheduledThreadPoolExecutor} does.
 */
class SimulatedExecutor extends AbstractExecutorService implements ScheduledExecutorService {

	private final SimulatedProcess process;

	private final String name;

	private final int threads;

	private final Set<Task<?>> waiting = new LinkedHashSet<>();

	private final Queue<Task<?>> due = new PriorityQueue<>();

	private final List<Thread> running = new ArrayList<>();

	private int busy;

	private long tasks;

	private boolean shutdown;

	SimulatedExecutor(SimulatedProcess process, String name, int threads) {
		this.process = process;
		this.name = name;
		this.threads = threads;
	}

	/** Called once for each task, on the thread that submits it. */
	Runnable decorate(Runnable task) {
		return task;
	}

	@Override
	@SuppressWarnings("FutureReturnValueIgnored")
	public void execute(Runnable task) {
		schedule(task, 0, TimeUnit.NANOSECONDS);
	}

	@Override
	public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
		return schedule(Executors.callable(task), delay, unit);
	}

	@Override
	public <V> ScheduledFuture<V> schedule(Callable<V> task, long delay, TimeUnit unit) {
		return submit(new Task<>(task, null), unit.toNanos(delay));
	}

	@Override
	public ScheduledFuture<?> scheduleAtFixedRate(Runnable task, long delay, long period, TimeUnit unit) {
		return submit(new Task<>(Executors.callable(task), (last) -> last + unit.toNanos(period)), unit.toNanos(delay));
	}

	@Override
	public ScheduledFuture<?> scheduleWithFixedDelay(Runnable task, long delay, long period, TimeUnit unit) {
		return submit(new Task<>(Executors.callable(task), (last) -> this.process.nanos() + unit.toNanos(period)),
				unit.toNanos(delay));
	}

	private <V> Task<V> submit(Task<V> task, long delayNanos) {
		if (this.shutdown) {
			throw new RejectedExecutionException("The executor has been shut down");
		}
		task.plan(this.process.nanos() + Math.max(0, delayNanos));
		return task;
	}

	private void dispatch() {
		while (this.busy < this.threads && !this.due.isEmpty()) {
			Task<?> task = this.due.remove();
			this.waiting.remove(task);
			if (!task.isCancelled()) {
				this.busy++;
				this.process.start(this.name, () -> work(task));
			}
		}
	}

	private void work(Task<?> task) {
		this.running.add(Thread.currentThread());
		try {
			task.decorated.run();
		}
		finally {
			this.running.remove(Thread.currentThread());
			this.busy--;
			dispatch();
		}
	}

	@Override
	public void shutdown() {
		this.shutdown = true;
		this.waiting.stream().filter((task) -> task.next != null).forEach((task) -> task.cancel(false));
	}

	@Override
	public List<Runnable> shutdownNow() {
		this.shutdown = true;
		this.waiting.forEach((task) -> task.cancel(false));
		this.running.forEach(Thread::interrupt);
		return List.of();
	}

	@Override
	public boolean isShutdown() {
		return this.shutdown;
	}

	@Override
	public boolean isTerminated() {
		return this.shutdown && this.busy == 0 && this.waiting.stream().allMatch(Task::isCancelled);
	}

	@Override
	public boolean awaitTermination(long timeout, TimeUnit unit) throws InterruptedException {
		return this.process.await(this::isTerminated, unit.toNanos(timeout));
	}

	private final class Task<V> extends FutureTask<V> implements ScheduledFuture<V> {

		private final long number = SimulatedExecutor.this.tasks++;

		private final Runnable decorated = decorate(this);

		/** Computes the next time from the last one, if the task is repeated. */
		private final LongUnaryOperator next;

		private long at;

		Task(Callable<V> callable, LongUnaryOperator next) {
			super(callable);
			this.next = next;
		}

		void plan(long time) {
			this.at = time;
			SimulatedExecutor.this.waiting.add(this);
			SimulatedExecutor.this.process.schedule(Duration.ofNanos(getDelay(TimeUnit.NANOSECONDS)), () -> {
				SimulatedExecutor.this.due.add(this);
				dispatch();
			});
		}

		@Override
		public void run() {
			if (this.next == null) {
				super.run();
			}
			else if (!isShutdown() && runAndReset() && !isShutdown()) {
				repeat(this.next.applyAsLong(this.at));
			}
		}

		/** An overdue repetition is queued before its thread takes the next task. */
		private void repeat(long time) {
			if (time < SimulatedExecutor.this.process.nanos()) {
				this.at = time;
				SimulatedExecutor.this.waiting.add(this);
				SimulatedExecutor.this.due.add(this);
			}
			else {
				plan(time);
			}
		}

		@Override
		public long getDelay(TimeUnit unit) {
			return unit.convert(this.at - SimulatedExecutor.this.process.nanos(), TimeUnit.NANOSECONDS);
		}

		@Override
		public int compareTo(Delayed other) {
			Task<?> task = (Task<?>) other;
			return (this.at != task.at) ? Long.compare(this.at, task.at) : Long.compare(this.number, task.number);
		}

	}

}
