package io.quorumlock.spring.schedule.stored;

import java.time.Instant;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The progress of a round, summed over all instances. While the round lasts, the figures
 * are a few seconds old.
 *
 * @param dueAt the scheduled time of the round
 * @param total the number of items that the method has passed so far
 * @param done the number of items that have succeeded
 * @param running the number of items that are running
 * @param failed the number of items that have failed
 * @param failures the first ten items that have failed
 * @param oldestRunning the item that has been running for the longest time, or
 * {@code null} if no item is running
 */
public record ItemProgress(Instant dueAt, int total, int done, int running, int failed, List<Failure> failures,
		@Nullable Running oldestRunning) {

	/** An item that has failed, such as {@code sync/acme}, and its error. */
	public record Failure(String item, String error) {
	}

	/** An item that is running. */
	public record Running(String item, String instance, Instant since) {
	}

}
