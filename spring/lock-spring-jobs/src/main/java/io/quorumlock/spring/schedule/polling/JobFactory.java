package io.quorumlock.spring.schedule.polling;

import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

import io.quorumlock.annotation.OnMissed;
import io.quorumlock.election.Leadership;
import io.quorumlock.spring.method.call.BeanMethod;
import io.quorumlock.spring.method.job.JobLock;
import io.quorumlock.spring.schedule.repository.JobStateRepository;
import io.quorumlock.spring.schedule.repository.JobStore;
import io.quorumlock.spring.schedule.scheduler.DynamicTask;
import io.quorumlock.spring.schedule.scheduler.JobTrigger;
import io.quorumlock.spring.schedule.scheduler.TaskSchedulerDecorator;
import io.quorumlock.spring.schedule.timing.DynamicJobName;
import io.quorumlock.spring.schedule.timing.JobDefinition;
import io.quorumlock.spring.schedule.timing.TaskSchedules;
import io.quorumlock.spring.time.TimeSource;

import org.springframework.beans.factory.BeanFactory;

/** Creates the {@link JobState} and the {@link JobPoller} of a new job. Thread-safe. */
public final class JobFactory {

	private final BeanFactory beans;

	private final TaskSchedulerDecorator decorator;

	private final Supplier<JobStore> store;

	private final TimeSource time;

	private final ApplicationState application;

	private final Function<String, Leadership> roles;

	private final PollBatcher batcher;

	private final DynamicJobIndex dynamicJobs = new DynamicJobIndex();

	private final PollBatcher pacedBatcher;

	/**
	 * Creates the factory.
	 * @param store returns the store. It is not asked before a job needs it, because the
	 * lock manager may be a lazy bean
	 * @param roles returns this instance's {@link Leadership} for a role
	 */
	public JobFactory(BeanFactory beans, TaskSchedulerDecorator decorator, Supplier<JobStore> store, TimeSource time,
			ApplicationState application, Function<String, Leadership> roles) {
		this.beans = beans;
		this.decorator = decorator;
		this.store = store;
		this.time = time;
		this.application = application;
		this.roles = roles;
		this.batcher = new PollBatcher(time, store);
		this.pacedBatcher = new PacedPollBatcher(time, store, this.dynamicJobs.all()::size);
	}

	/** Returns the index for the dynamic jobs, whose size sets their pace. */
	DynamicJobIndex dynamicJobs() {
		return this.dynamicJobs;
	}

	JobPoller ofMethod(JobDefinition job, JobLock lock, BeanMethod method, List<JobListener> listeners) {
		JobStateRepository repository = new JobStateRepository(job, lock, this.store, this.time);
		// A shutdown cancels the tasks one by one, which is no change of the schedule
		CurrentSchedule schedule = new CurrentSchedule(job, lock, repository, this.time,
				() -> this.application.isEnding() ? List.of() : this.decorator.handles(method.bean(), method.method()));
		JobOrigin origin = new AnnotatedJobOrigin(job, method, schedule, this.decorator, this.beans, this.time);
		return poller(
				new JobState(job.name(), new JobGroup(job.name()), lock, repository, origin, this.time, listeners));
	}

	JobPoller ofTaskFromCode(JobDefinition job, JobLock lock, List<JobListener> listeners) {
		JobStateRepository repository = new JobStateRepository(job, lock, this.store, this.time);
		return poller(new JobState(job.name(), new JobGroup(job.name()), lock, repository,
				new ProgrammaticJobOrigin(job, this.time), this.time, listeners));
	}

	JobPoller ofDynamicJob(DynamicJobName name, JobGroup group, JobTrigger trigger, DynamicTask task,
			List<JobListener> listeners) {
		JobDefinition job = new JobDefinition(name.id(), name.name(), List.of(TaskSchedules.of(trigger)), OnMissed.RUN);
		JobLock lock = new JobLock.Plain(null, name.lock());
		JobStateRepository repository = new JobStateRepository(name, this.store, this.time);
		JobOrigin origin = new DynamicJobOrigin(job, lock, repository, this.time, () -> this.decorator
			.withoutScheduler(null, task, JobHelperThreads.executor(this.time, job.name(), task)));
		return poller(new JobState(job.name(), group, lock, repository, origin, this.time, listeners));
	}

	private JobPoller poller(JobState job) {
		return new JobPoller(job, this.store, this.time, this.application,
				job.isDynamic() ? this.pacedBatcher : this.batcher, this.roles);
	}

}
