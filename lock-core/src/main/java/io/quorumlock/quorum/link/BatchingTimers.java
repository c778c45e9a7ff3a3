package io.quorumlock.quorum.link;

import java.util.ArrayList;
import java.util.List;

import io.quorumlock.log.Loggers;
import io.quorumlock.time.EngineBreakdown;
import io.quorumlock.time.LogThrottle;
import io.quorumlock.time.Timers;
import org.slf4j.Logger;

/**
 * {@link Timers} that combine all tasks of one turn of the engine thread into a single
 * task. An operation that goes to all nodes then costs one task instead of one task for
 * each node. Only the engine thread uses this class.
 */
public final class BatchingTimers implements Timers {

	private static final Logger logger = Loggers.get(BatchingTimers.class);

	private final LogThrottle failures = new LogThrottle(logger);

	private final Timers timers;

	private List<Runnable> due = new ArrayList<>();

	public BatchingTimers(Timers timers) {
		this.timers = timers;
	}

	@Override
	public void execute(Runnable task) {
		if (this.due.isEmpty()) {
			this.timers.execute(this::run);
		}
		this.due.add(task);
	}

	private void run() {
		List<Runnable> tasks = this.due;
		this.due = new ArrayList<>();
		for (Runnable task : tasks) {
			try {
				task.run();
			}
			catch (RuntimeException ex) {
				this.failures.atError()
					.setCause(ex)
					.log("Sending a batch to the lock store failed unexpectedly. Please report this as a bug");
			}
		}
	}

	@Override
	public Timer schedule(long delayNanos, Runnable task) {
		return this.timers.schedule(delayNanos, task);
	}

	@Override
	public EngineBreakdown breakdown() {
		return this.timers.breakdown();
	}

	@Override
	public boolean inThread() {
		return this.timers.inThread();
	}

}
