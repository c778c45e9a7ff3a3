package io.quorumlock.spring.schedule.repository;

import java.time.Duration;

import io.quorumlock.Checkpoint;
import io.quorumlock.spring.schedule.stored.SavedRun;
import org.jspecify.annotations.Nullable;

/**
 * How long the store keeps the values of a job after they were saved.
 *
 * @param ofRuns applies to the last run, the history and the schedule
 * @param ofPause applies to a pause or a resume
 * @param renewal the age at which an instance that has the job saves its values again, or
 * {@code null} if they last long enough without that
 */
record JobRetention(Duration ofRuns, Duration ofPause, @Nullable Duration renewal) {

	/** An application has few methods, so their values may stay for long. */
	static final JobRetention OF_METHOD = new JobRetention(SavedRun.RETENTION, Checkpoint.MAX_RETENTION, null);

	/** Keys come and go, so their values stay only while somebody schedules the job. */
	static final JobRetention OF_DYNAMIC_JOB = new JobRetention(Duration.ofDays(90), Duration.ofDays(90),
			Duration.ofDays(10));

	/** Returns whether a value of this age has to be saved again. */
	boolean needsRenewal(Duration age) {
		return this.renewal != null && age.compareTo(this.renewal) >= 0;
	}

}
