package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.schedule.scheduler.TaskCallReason;
import io.quorumlock.spring.schedule.scheduler.TaskHandle;
import io.quorumlock.spring.time.TimeSource;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The runs of one job that an operator asks this instance for. Thread-safe. */
public final class OperatorRuns {

	private static final Logger logger = Loggers.get(OperatorRuns.class);

	private final JobState job;

	private final TimeSource time;

	private final ApplicationState application;

	private final Runnable afterRun;

	/** Whether an operator has asked for a run while the application was stopped. */
	private boolean requested;

	/** The result of the run that will be submitted next. */
	private RunResult next;

	/** The results of the calls that have been submitted, but have not begun. */
	private final List<RunResult> submitted = new ArrayList<>();

	OperatorRuns(JobState job, TimeSource time, ApplicationState application, Runnable afterRun) {
		this.job = job;
		this.time = time;
		this.application = application;
		this.afterRun = afterRun;
		this.next = new RunResult(job.name());
	}

	/**
	 * Submits an operator's run to the scheduler. The timer thread does that, so that the
	 * run does not inherit the context of the operator's thread.
	 */
	public synchronized RunResult request() {
		this.time.schedule(Duration.ZERO, this::submit);
		return this.next;
	}

	private void submit() {
		RunResult result;
		synchronized (this) {
			this.requested = this.application.isStopped();
			if (this.requested) {
				return;
			}
			result = this.next;
			this.submitted.add(result);
			this.next = new RunResult(this.job.name());
		}
		try {
			submit(result);
		}
		catch (VirtualMachineError ex) {
			// It may come from the application's TaskDecorator, and costs only this run
			failed(result, ex);
		}
	}

	private void failed(RunResult result, VirtualMachineError error) {
		try {
			giveUp(result, "an error has occurred while it was passed to the scheduler: " + error);
			logger.atError()
				.addKeyValue("job", this.job.name())
				.setCause(error)
				.log("Job {} does not run now, because it could not be passed to the scheduler. Look at the cause, "
						+ "and run the job again", this.job.name());
		}
		catch (OutOfMemoryError ex) {
			// A caller that waits for the run has a timeout
		}
	}

	private void submit(RunResult result) {
		TaskHandle handle = this.job.origin().handleForOperator();
		if (handle == null || !handle.call(TaskCallReason.OPERATOR, () -> called(result))) {
			logger.atInfo()
				.addKeyValue("job", this.job.name())
				.log("Job {} does not run now, because Spring no longer schedules it", this.job.name());
			giveUp(result, "Spring no longer schedules it");
		}
	}

	private void called(RunResult result) {
		giveUp(result,
				"its call has not reached the lock on the scheduler's thread. Check the other advice of the method");
		this.afterRun.run();
	}

	private synchronized void giveUp(RunResult result, String reason) {
		if (this.submitted.remove(result)) {
			result.didNotRun(reason);
		}
	}

	/**
	 * {@linkplain JobState#begin Marks the job as busy} for a call. If an operator's call
	 * finds the job busy, those who wait for it get the result of the call that is
	 * submitted in its place.
	 * @param result where an operator's call reports its result, or {@code null} for any
	 * other call
	 * @return {@code false} if the job is busy
	 */
	public synchronized boolean begin(TaskCallReason reason, @Nullable RunResult result) {
		boolean hasBegun = this.job.begin(reason);
		if (result != null) {
			try {
				this.submitted.forEach((each) -> each.follow(hasBegun ? result : this.next));
				this.submitted.clear();
			}
			catch (OutOfMemoryError ex) {
				// The caller must learn that the job is busy. Those who wait for the
				// run get a failure instead of its result.
			}
		}
		return hasBegun;
	}

	/** Marks the job as idle, and submits the run that was asked for meanwhile. */
	public void end() {
		if (this.job.end()) {
			request();
		}
	}

	/** Submits the run that was asked for while the application was stopped. */
	void restart() {
		boolean again;
		synchronized (this) {
			again = this.requested;
		}
		if (again) {
			request();
		}
	}

}
