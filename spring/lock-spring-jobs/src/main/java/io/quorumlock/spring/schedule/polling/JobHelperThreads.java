package io.quorumlock.spring.schedule.polling;

import io.quorumlock.spring.time.TimeSource;
import org.jspecify.annotations.Nullable;

/** The threads that the library starts beside Spring's scheduler, mainly to run items. */
public final class JobHelperThreads {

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

	/** Returns whether the calling thread is one of these threads. */
	public static boolean isCurrent() {
		return IS_JOB_THREAD.get() != null;
	}

}
