package io.quorumlock.status;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.quorumlock.FencingToken;
import io.quorumlock.LockAccess;
import io.quorumlock.LockName;

/**
 * A lock that the store reports as held, by this instance or by another instance.
 *
 * @param lock the name of the lock, with all keys that the same lease holds
 * @param holder the id of the instance that holds the lock
 * @param token the fencing token that the store has granted. If the holding instance has
 * passed the lock on between its own callers, the current caller has a higher token
 * @param remaining how long the lock stays held if the holder does not renew it
 * @param nodes how many nodes have granted the lock. If that is less than a quorum,
 * nobody holds the lock yet
 * @param waiting the instances that wait for the lock, in the order in which they get it
 * @param readers the instances that hold the lock as {@link LockAccess#SHARED}, the
 * earliest first. The holder and the token are then those of the first of them
 */
public record HeldLock(LockName lock, String holder, FencingToken token, Duration remaining, int nodes,
		List<HolderOrWaiter> waiting, List<HolderOrWaiter> readers) {

	/** Creates the entry of a lock that has a single holder. */
	public HeldLock(LockName lock, String holder, FencingToken token, Duration remaining, int nodes,
			List<HolderOrWaiter> waiting) {
		this(lock, holder, token, remaining, nodes, waiting, List.of());
	}

	/** Returns the readers, or else the single holder. */
	public List<HolderOrWaiter> holders() {
		return this.readers.isEmpty() ? List.of(new HolderOrWaiter(this.holder, this.token.value())) : this.readers;
	}

	/**
	 * Returns the time at which the holder asked the store for the lock, by the holder's
	 * clock. The time is derived from the token. It is not exact if that clock was set
	 * back, because the token then continues from the previous token.
	 */
	public Instant askedAt() {
		return new HolderOrWaiter(this.holder, this.token.value()).askedAt();
	}

}
