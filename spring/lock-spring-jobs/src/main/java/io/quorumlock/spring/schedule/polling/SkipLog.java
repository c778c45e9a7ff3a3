package io.quorumlock.spring.schedule.polling;

import io.quorumlock.log.Loggers;
import org.slf4j.Logger;

/**
 * Logs at debug level why a call of a job begins no run. The manual names this logger.
 */
public final class SkipLog {

	/** The reason if the job's last run covers the call. */
	public static final String NOT_DUE = "it is not due, or has already run for this scheduled time";

	/** The reason if an operator has paused the job. */
	public static final String PAUSED = "it is paused";

	private static final Logger logger = Loggers.get("io.quorumlock.job");

	private SkipLog() {
	}

	/** Logs a skipped call, with the reason as the end of a sentence. */
	public static void skipped(JobState job, String reason) {
		logger.atDebug().addKeyValue("job", job.name()).log("{} is skipped: {}", job.subject(), reason);
	}

}
