package io.quorumlock.status;

import java.time.Duration;

import io.quorumlock.FencingToken;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a lock that this instance holds or waits for.
 *
 * @param waiting how many callers on this instance wait for the lock
 */
public record LockStatus(LockName lock, @Nullable Holding holding, int waiting) {

	/**
	 * The details of a lock that this instance holds.
	 *
	 * @param holder the name of the thread that requested the lock
	 * @param remaining how long the lock stays held if no further renewal succeeds, or
	 * zero if the lease is lost
	 * @param wantedElsewhere whether another instance is known to wait for the lock
	 * @param holders how many callers on this instance hold the lock. Only readers can be
	 * several, and the other details then describe the reader that began first
	 */
	public record Holding(FencingToken token, String holder, Duration held, Duration remaining, boolean wantedElsewhere,
			LockAccess access, int holders) {

		/** Returns a copy with another number of holders. */
		public Holding withHolders(int count) {
			return new Holding(this.token, this.holder, this.held, this.remaining, this.wantedElsewhere, this.access,
					count);
		}

	}

}
