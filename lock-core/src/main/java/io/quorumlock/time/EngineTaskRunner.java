package io.quorumlock.time;

import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;

import io.quorumlock.log.Loggers;
import org.slf4j.Logger;

/** Runs the tasks of an engine, so that all {@link Timers} treat a failure alike. */
final class EngineTaskRunner {

	private static final Logger logger = Loggers.get(EngineTaskRunner.class);

	private static final LogThrottle failures = new LogThrottle(logger);

	private EngineTaskRunner() {
	}

	/**
	 * Runs a task on this thread. An error causes a breakdown, and an exception is
	 * logged. A rejection is expected, and is not logged, once the engine's executor has
	 * been shut down.
	 */
	static void run(Runnable task, ExecutorService executor, EngineBreakdown breakdown) {
		try {
			runAndLog(task, executor);
		}
		catch (Error ex) {
			breakdown.report(ex);
		}
		breakdown.runSteps();
	}

	private static void runAndLog(Runnable task, ExecutorService executor) {
		try {
			TracingSuppression.runOutside(task);
		}
		catch (Exception ex) {
			boolean cameTooLate = ex instanceof RejectedExecutionException && executor.isShutdown();
			if (!cameTooLate) {
				failures.atError()
					.setCause(ex)
					.log("A task of the lock engine failed unexpectedly. Please report this as a bug");
			}
		}
	}

}
