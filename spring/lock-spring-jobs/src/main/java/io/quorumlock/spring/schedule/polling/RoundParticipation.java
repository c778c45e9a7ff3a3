package io.quorumlock.spring.schedule.polling;

import io.quorumlock.spring.schedule.stored.JobView;

/** The part that this instance takes in the rounds of a job with items. */
public interface RoundParticipation {

	RoundParticipation NONE = new RoundParticipation() {
	};

	/** Whether the latest round is open, and this instance has not taken part. */
	default boolean isToBeJoined(JobView view) {
		return false;
	}

	/** Whether items are queued or running. */
	default boolean hasItems() {
		return false;
	}

	/** Starts threads for the queued items, unless the job is paused. */
	default void proceed() {
	}

}
