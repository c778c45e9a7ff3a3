package io.quorumlock;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a lock that this instance holds or waits for.
 *
 * @param waiting how many callers of this instance wait for it
 */
public record LockStatus(LockName lock, @Nullable Holding holding, int waiting) {

	/**
	 * A lock that is held by this instance.
	 *
	 * @param holder the name of the thread that asked for it
	 * @param remaining how long it is held if no further renewal succeeds, zero if it is
	 * lost
	 * @param wantedElsewhere whether another instance is known to wait for it
	 */
	public record Holding(FencingToken token, String holder, Duration held, Duration remaining,
			boolean wantedElsewhere) {

	}

}
