package io.quorumlock.spring.schedule.run;

import java.util.Objects;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.method.job.JobRunLocks;
import io.quorumlock.spring.schedule.polling.DynamicJobOrigin;
import io.quorumlock.spring.schedule.polling.JobPoller;
import io.quorumlock.spring.schedule.scheduler.DynamicTask;
import io.quorumlock.spring.schedule.scheduler.JobTrigger;
import io.quorumlock.spring.schedule.scheduler.TaskCall;
import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.schedule.timing.DynamicJobName;
import org.slf4j.Logger;

/**
 * A dynamic job that runs once for all instances. Each of its calls takes the same way as
 * the scheduler's call of an annotated method, through a {@link ScheduledCall}.
 */
final class CoordinatedDynamicJob implements DynamicJob, DynamicTask {

	private static final Logger logger = Loggers.get(CoordinatedDynamicJob.class);

	private final DynamicJobName name;

	private final Runnable work;

	private final JobCoordinator coordinator;

	private final JobRunLocks locks;

	private final JobPoller poller;

	CoordinatedDynamicJob(DynamicJobName name, JobTrigger trigger, Runnable work, JobCoordinator coordinator,
			JobRunLocks locks) {
		this.name = name;
		this.work = work;
		this.coordinator = coordinator;
		this.locks = locks;
		this.poller = coordinator.registry().addDynamic(name, trigger, this);
		coordinator.scheduleChanged(this.poller);
	}

	@Override
	public void declare(JobTrigger trigger) {
		origin().declare(trigger);
	}

	@Override
	public void scheduledWith(TaskHandle handle) {
		this.poller.job().keepDueRun();
		origin().follow(handle);
		this.coordinator.scheduleChanged(this.poller);
	}

	@Override
	public void run() {
		TaskCall taskCall = Objects.requireNonNull(TaskCall.current());
		ScheduledCall call = this.coordinator.newCall(this.poller, origin().claim(taskCall.handle()), taskCall);
		this.locks.runJob(this.name.lock(), (unscheduled, scheduled) -> JobLeaseSource.of(call, unscheduled, scheduled),
				this::work);
	}

	private void work() {
		try {
			this.work.run();
		}
		catch (RuntimeException | Error ex) {
			// The scheduler's error handler gets the exception, but cannot name the key
			logger.atInfo()
				.addKeyValue("job", this.name.name())
				.log("{} has failed with {}", this, ex.getClass().getName());
			throw ex;
		}
	}

	@Override
	public void cancelled() {
		this.coordinator.registry().removeDynamic(this.poller);
	}

	private DynamicJobOrigin origin() {
		return (DynamicJobOrigin) this.poller.job().origin();
	}

	@Override
	public String toString() {
		return "Job " + this.name.name();
	}

}
