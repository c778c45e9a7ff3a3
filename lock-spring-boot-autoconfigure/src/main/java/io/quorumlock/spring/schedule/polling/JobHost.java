package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.election.Leadership;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.scheduler.TaskSchedulerDecorator;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.time.TimeSource;

import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.function.SingletonSupplier;

/**
 * What the jobs of an application share: the store, Spring's scheduler, and the state of
 * the application. Thread-safe.
 */
public final class JobHost {

	/**
	 * The prefix for the names of the threads that the library starts for jobs, such as
	 * those that run items.
	 */
	public static final String THREADS = "lock-job-";

	private final BeanFactory beans;

	private final Supplier<JobStore> store;

	private final TimeSource time;

	private final TaskSchedulerDecorator decorator;

	private final SharedPolls polls;

	private final BooleanSupplier ending;

	private final Function<String, Leadership> roles;

	private final List<JobListener> listeners = new CopyOnWriteArrayList<>();

	private volatile boolean stopped;

	/**
	 * Creates the host.
	 * @param store chooses the store. It is asked at the first use, because the lock
	 * manager may be a lazy bean
	 * @param ending tells whether the application is shutting down
	 * @param roles returns this instance's {@link Leadership} for a role
	 */
	public JobHost(BeanFactory beans, Supplier<JobStore> store, TimeSource time, TaskSchedulerDecorator decorator,
			BooleanSupplier ending, Function<String, Leadership> roles) {
		this.beans = beans;
		this.store = SingletonSupplier.of(store);
		this.time = time;
		this.decorator = decorator;
		this.polls = new SharedPolls(time, this.store);
		this.ending = ending;
		this.roles = roles;
	}

	public BeanFactory beans() {
		return this.beans;
	}

	public JobStore store() {
		return this.store.get();
	}

	public TimeSource time() {
		return this.time;
	}

	public TaskSchedulerDecorator decorator() {
		return this.decorator;
	}

	SharedPolls polls() {
		return this.polls;
	}

	public List<JobListener> listeners() {
		return this.listeners;
	}

	public boolean isEnding() {
		return this.ending.getAsBoolean();
	}

	/** Whether the application is stopped or ending, so that no new work may begin. */
	public boolean isStopped() {
		return this.stopped || isEnding();
	}

	public void setStopped(boolean stopped) {
		this.stopped = stopped;
	}

	Leadership leadership(String role) {
		return this.roles.apply(role);
	}

	public void ended(JobState job, HistoryEntry.Outcome outcome, Duration duration) {
		this.listeners.forEach((listener) -> listener.ended(job.name(), outcome, duration));
	}

}
