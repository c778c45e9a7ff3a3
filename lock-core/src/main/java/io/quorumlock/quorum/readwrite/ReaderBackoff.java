package io.quorumlock.quorum.readwrite;

import io.quorumlock.quorum.settings.QuorumSettings;
import io.quorumlock.time.EngineThread;

/**
 * Spaces out the polls of readers that cannot go on. The pauses grow as the retry
 * settings say. Only the engine thread uses this class.
 */
final class ReaderBackoff {

	private final EngineThread thread;

	private final QuorumSettings settings;

	private int count;

	private long until;

	ReaderBackoff(EngineThread thread, QuorumSettings settings) {
		this.thread = thread;
		this.settings = settings;
		this.until = thread.nanos();
	}

	/** Begins a pause that is longer than the previous one. */
	void begin() {
		this.until = this.thread.nanos() + this.settings.retry().intervalNanos(++this.count);
	}

	/** Ends the pause, and lets the next pause be the shortest again. */
	void reset() {
		this.count = 0;
		this.until = this.thread.nanos();
	}

	/** Returns the rest of the pause, which is zero or negative if it is over. */
	long leftNanos() {
		return this.until - this.thread.nanos();
	}

}
