package io.quorumlock.spring.schedule.run;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Consumer;

import io.quorumlock.LockName;
import io.quorumlock.job.ScheduledJob;
import io.quorumlock.log.Loggers;
import io.quorumlock.spring.lock.key.KeyFormatter;
import io.quorumlock.spring.schedule.scheduler.JobTrigger;
import io.quorumlock.spring.schedule.scheduler.TaskSchedulerDecorator;
import io.quorumlock.spring.schedule.timing.DynamicJobName;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.Trigger;
import org.springframework.util.Assert;

/**
 * Implements {@code Jobs.schedule}, whether or not locks are switched on. It keeps one
 * task for each job in Spring's scheduler. Jobs that come before Spring has a scheduler
 * wait for it, and all tasks are cancelled when the application context closes.
 * Thread-safe.
 */
public final class DynamicJobScheduler implements ApplicationListener<ContextClosedEvent> {

	/** The most jobs that one instance may have. */
	static final int LIMIT = 20_000;

	/** The number of jobs from which a scheduler needs a concurrency limit. */
	private static final int MANY = 100;

	private static final Logger logger = Loggers.get(DynamicJobScheduler.class);

	private final ApplicationContext context;

	private final DynamicJob.Factory factory;

	private final Consumer<LockName> check;

	private final Map<DynamicJobName, Entry> entries = new LinkedHashMap<>();

	private @Nullable TaskScheduler scheduler;

	private boolean concurrencyChecked;

	/**
	 * Creates the scheduler, which has to be added to the listeners of the context.
	 * @param check refuses or warns of a job that could not run
	 */
	public DynamicJobScheduler(ApplicationContext context, DynamicJob.Factory factory, Consumer<LockName> check) {
		this.context = context;
		this.factory = factory;
		this.check = check;
	}

	public ScheduledJob schedule(String name, Trigger trigger, Runnable task) {
		return schedule(LockName.of(name), trigger, task);
	}

	public ScheduledJob schedule(String name, Object key, Trigger trigger, Runnable task) {
		return schedule(LockName.of(name, KeyFormatter.ofJobKey(key)), trigger, task);
	}

	private ScheduledJob schedule(LockName lock, Trigger trigger, Runnable task) {
		Assert.notNull(task, "'task' must not be null");
		JobTrigger times = JobTrigger.of(trigger);
		this.check.accept(lock);
		return put(new DynamicJobName(lock), times, task);
	}

	private synchronized ScheduledJob put(DynamicJobName name, JobTrigger trigger, Runnable task) {
		Entry entry = this.entries.get(name);
		boolean needsStart = entry == null || !entry.trigger.equals(trigger);
		if (entry == null) {
			Assert.state(this.entries.size() < LIMIT,
					() -> "Job " + name.name() + " cannot be scheduled, because this instance already has " + LIMIT
							+ " jobs. Cancel the jobs that you no longer need, or let one @Scheduled method pass "
							+ "the keys to Jobs.forEach()");
			entry = new Entry(name, trigger, task);
			this.entries.put(name, entry);
		}
		entry.task = task;
		entry.trigger = trigger;
		entry.version++;
		if (needsStart) {
			start(entry);
		}
		return new Handle(entry, entry.version);
	}

	/** Passes all jobs, now and later, to Spring's scheduler. */
	public synchronized void start(TaskScheduler target) {
		this.scheduler = target;
		List.copyOf(this.entries.values()).forEach(this::start);
	}

	private void start(Entry entry) {
		try {
			entry.cancelFuture();
			if (this.scheduler != null) {
				entry.future = entry.job.start(this.scheduler, entry.trigger);
				checkConcurrency(this.scheduler);
			}
			else {
				entry.job.declare(entry.trigger);
			}
		}
		catch (RuntimeException ex) {
			// Nobody would get a handle with which to cancel the job
			remove(entry);
			throw ex;
		}
	}

	private void checkConcurrency(TaskScheduler target) {
		if (this.concurrencyChecked || this.entries.size() < MANY) {
			return;
		}
		this.concurrencyChecked = true;
		if (TaskSchedulerDecorator.isUnlimited(target)) {
			logger.warn("At least {} jobs share a scheduler that has no concurrency limit. Jobs that are due together "
					+ "all start at once, and can fail for lack of a connection. Set "
					+ "spring.task.scheduling.simple.concurrency-limit to less than the size of your connection pool. "
					+ "If you define the SimpleAsyncTaskScheduler yourself, call setConcurrencyLimit() on it", MANY);
		}
	}

	private synchronized boolean cancel(Entry entry, long version) {
		boolean isLatest = entry.version == version && this.entries.get(entry.name) == entry;
		if (isLatest) {
			remove(entry);
		}
		return isLatest;
	}

	private void remove(Entry entry) {
		this.entries.remove(entry.name);
		entry.cancelFuture();
		entry.job.cancelled();
	}

	/**
	 * Cancels the tasks, as Spring cancels those of its annotations. A scheduler that
	 * shuts down gracefully would otherwise wait for their next times.
	 */
	@Override
	public void onApplicationEvent(ContextClosedEvent event) {
		if (event.getApplicationContext() == this.context) {
			close();
		}
	}

	private synchronized void close() {
		this.scheduler = null;
		this.entries.values().forEach(Entry::cancelFuture);
	}

	/**
	 * One job. Apart from the task, its fields are guarded by the scheduler's monitor.
	 */
	private final class Entry {

		private final DynamicJobName name;

		private final DynamicJob job;

		private volatile Runnable task;

		private JobTrigger trigger;

		private @Nullable Future<?> future;

		/** How often the job has been scheduled. */
		private long version;

		Entry(DynamicJobName name, JobTrigger trigger, Runnable task) {
			this.name = name;
			this.trigger = trigger;
			this.task = task;
			this.job = DynamicJobScheduler.this.factory.create(name, trigger, () -> this.task.run());
		}

		void cancelFuture() {
			if (this.future != null) {
				this.future.cancel(false);
				this.future = null;
			}
		}

	}

	private final class Handle implements ScheduledJob {

		private final Entry entry;

		private final long version;

		Handle(Entry entry, long version) {
			this.entry = entry;
			this.version = version;
		}

		@Override
		public String name() {
			return this.entry.name.name();
		}

		@Override
		public boolean cancel() {
			return DynamicJobScheduler.this.cancel(this.entry, this.version);
		}

		@Override
		public String toString() {
			return name();
		}

	}

}
