package io.quorumlock.spring.schedule.stored;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * What an instance knows about a job.
 *
 * @param name the explicit name of the job, or else its class and method
 * @param id the name under which the store keeps the job's pause and runs
 * @param role the role whose leader runs the job, or {@code null} if any instance does
 * @param schedule the schedule in readable form, such as {@code cron 0 0 1 * * *}
 * @param zone the time zone of the cron expression, or {@code null} if there is none
 * @param state what the job is doing now
 * @param overdue for how long the job has been late, or {@code null} if it is not overdue
 * @param last the last saved run, or {@code null} if there is none
 * @param next the next scheduled time, or {@code null} if it is unknown
 * @param sinceSuccess the time since the last success, or {@code null} if there was none
 * @param paused the pause, or {@code null} if there is none
 * @param items the progress of the latest round, or {@code null} if the job has no items
 * @param runs the last runs, the latest first
 */
public record JobStatus(String name, String id, @Nullable String role, String schedule, @Nullable String zone,
		State state, @Nullable Duration overdue, @Nullable SavedRun last, @Nullable Instant next,
		@Nullable Duration sinceSuccess, @Nullable JobPause paused, @Nullable ItemProgress items,
		List<HistoryEntry> runs) {

	/** What a job is doing. If several states apply, the first one counts. */
	public enum State {

		/** An operator has paused the job. */
		PAUSED,

		/** The job should have begun, or its run lasts much longer than usual. */
		OVERDUE,

		/** An instance is running the job. */
		RUNNING,

		/** The latest run has failed. */
		FAILED,

		/** The job waits for its next scheduled time. */
		WAITING

	}

}
