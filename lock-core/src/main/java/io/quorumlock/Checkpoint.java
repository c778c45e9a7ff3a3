package io.quorumlock;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A short string that the holder of a lock saves in the store for the next holder. For
 * example, it can record how far a long import has come:
 *
 * <pre class="code">
 * Checkpoint progress = lease.checkpoint("last-id");
 * String lastId = progress.read().map(Checkpoint.Saved::text).orElse("0");
 * progress.save(importAfter(lastId), Duration.ofDays(7));
 * </pre>
 * <p>
 * A later holder reads the last confirmed checkpoint, or a later one whose confirmation
 * was lost. This does not depend on clocks.
 * <p>
 * Only the current holder of the lock can read or save its checkpoints. Implementations
 * are thread-safe.
 */
public interface Checkpoint {

	/** The maximum size of a checkpoint's value, in bytes of UTF-8. */
	int MAX_BYTES = 1024;

	/** The longest time for which the store keeps a checkpoint. */
	Duration MAX_RETENTION = Duration.ofDays(36_500);

	/**
	 * Reads the value that this holder or an earlier holder saved last. The call blocks
	 * until the store has answered, which usually takes one round trip, or until it times
	 * out.
	 * @return the saved value and its age, or empty if no value was saved or its
	 * retention has passed
	 * @throws LeaseLostException if the lease is no longer held
	 * @throws QuorumUnavailableException if the store is unavailable
	 */
	Optional<Saved> read();

	/**
	 * The asynchronous variant of {@link #read}.
	 * @return a stage that completes with the result of {@link #read}, or with one of its
	 * exceptions
	 */
	CompletionStage<Optional<Saved>> readAsync();

	/**
	 * Saves a value, which replaces the previous value. The call blocks until the store
	 * has answered, which usually takes one round trip, or until it times out.
	 * <p>
	 * After this method has returned, every later holder reads this value or a newer
	 * value, unless the store loses its data. A single Redis server needs persistence to
	 * keep checkpoints across a restart. If this method throws an exception, the next
	 * holder may read either the previous value or the given value.
	 * <p>
	 * The promise ends with the retention. On a quorum of several servers, an earlier
	 * value whose retention ends later can then come back from a server that has missed
	 * this save. Use the same retention for all saves of a checkpoint. To clear a
	 * checkpoint, save an empty string with that retention.
	 * @param text the value, at most {@value #MAX_BYTES} bytes in UTF-8
	 * @param retention how long the store keeps the value, between one millisecond and a
	 * hundred years
	 * @throws IllegalArgumentException if the value is too long, or the retention is out
	 * of range
	 * @throws LeaseLostException if the lease is no longer held
	 * @throws QuorumUnavailableException if the store did not confirm the save
	 */
	void save(String text, Duration retention);

	/**
	 * The asynchronous variant of {@link #save}.
	 * @param text the value, at most {@value #MAX_BYTES} bytes in UTF-8
	 * @param retention how long the store keeps the value
	 * @return a stage that completes when the value is saved, or with one of the
	 * exceptions of {@link #save}
	 * @throws IllegalArgumentException if the value is too long, or the retention is out
	 * of range
	 */
	CompletionStage<Void> saveAsync(String text, Duration retention);

	/**
	 * The content of a checkpoint.
	 *
	 * @param text the value that was saved
	 * @param age how long ago the value was saved. The store measures this with its own
	 * clock, so the clocks of the instances do not matter
	 */
	record Saved(String text, Duration age) {
	}

}
