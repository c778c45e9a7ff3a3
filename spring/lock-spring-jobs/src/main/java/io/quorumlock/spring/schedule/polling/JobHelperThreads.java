package io.quorumlock.spring.schedule.polling;

import java.util.concurrent.Executor;

import io.quorumlock.log.Loggers;
import io.quorumlock.spring.time.TimeSource;
import io.quorumlock.time.LogThrottle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The threads that the library starts beside Spring's scheduler, mainly to run items. */
public final class JobHelperThreads {

	private static final Logger logger = Loggers.get(JobHelperThreads.class);

	private static final LogThrottle failures = new LogThrottle(logger);

	private static final ThreadLocal<@Nullable Boolean> IS_JOB_THREAD = new ThreadLocal<>();

	private JobHelperThreads() {
	}

	public static void start(TimeSource time, Runnable work) {
		time.start("lock-job-", () -> {
			IS_JOB_THREAD.set(true);
			try {
				work.run();
			}
			finally {
				IS_JOB_THREAD.remove();
			}
		});
	}

	/**
	 * Returns an executor that takes the place of the scheduler for one job, and logs the
	 * job's exceptions.
	 * @param subject names the job in the log
	 */
	static Executor executor(TimeSource time, String job, Object subject) {
		return (task) -> start(time, () -> {
			try {
				task.run();
			}
			catch (RuntimeException ex) {
				failures.atError().addKeyValue("job", job).setCause(ex).log("{} failed", subject);
			}
		});
	}

	/** Returns whether the calling thread is one of these threads. */
	public static boolean isCurrent() {
		return IS_JOB_THREAD.get() != null;
	}

}
