package io.quorumlock.spring.schedule.polling;

import java.time.Duration;

import io.quorumlock.spring.schedule.stored.HistoryEntry;

/** Receives events about the jobs of this instance. Its methods must not block. */
public interface JobListener {

	/**
	 * Called once for each job, and once for all dynamic jobs of a name. A job that is
	 * registered in code is only known after its first call.
	 */
	void added(String job);

	/**
	 * Called when a run has ended on this instance. A round of items is reported only by
	 * the instance that records its end.
	 * @param job the name that was passed to {@link #added}
	 */
	void ended(String job, HistoryEntry.Outcome outcome, Duration duration);

}
