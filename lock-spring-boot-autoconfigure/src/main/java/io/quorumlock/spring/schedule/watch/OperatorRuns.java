package io.quorumlock.spring.schedule.watch;

import java.time.Duration;

import io.quorumlock.spring.schedule.tap.CallReason;
import io.quorumlock.spring.schedule.tap.TaskSlot;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The runs of one job that an operator asks this instance for. Thread-safe. */
final class OperatorRuns {

	private static final Logger logger = LoggerFactory.getLogger(OperatorRuns.class);

	private final JobState job;

	private final JobHost host;

	private final Runnable afterRun;

	/** Whether an operator has asked for a run while the application was stopped. */
	private boolean requested;

	OperatorRuns(JobState job, JobHost host, Runnable afterRun) {
		this.job = job;
		this.host = host;
		this.afterRun = afterRun;
	}

	/**
	 * Submits an operator's run to the scheduler. The timer thread does that, so that the
	 * run does not inherit the context of the operator's thread.
	 */
	void request() {
		this.host.time().schedule(Duration.ZERO, () -> {
			synchronized (this) {
				this.requested = this.host.isStopped();
				if (this.requested) {
					return;
				}
			}
			TaskSlot slot = this.job.origin().slotForOperator();
			if (slot == null || !slot.call(CallReason.OPERATOR, this.afterRun)) {
				logger.atInfo()
					.addKeyValue("job", this.job.name())
					.log("Job {} does not run now, because Spring no longer schedules it", this.job.name());
			}
		});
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
