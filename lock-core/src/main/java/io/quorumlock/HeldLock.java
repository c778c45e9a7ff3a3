package io.quorumlock;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * A lock that any instance holds, according to the nodes.
 *
 * @param lock what is locked; keys that one lease holds are together
 * @param holder the public id of the holder's instance
 * @param token the fencing token that the nodes have granted; if the lock was handed on
 * between callers of this instance, the present one has a higher token
 * @param remaining how long the lock is still held if the holder does not renew
 * @param nodes how many nodes have granted it; with fewer than a quorum, nobody holds it
 * yet
 * @param waiting the instances that wait for it, the next one first
 */
public record HeldLock(LockName lock, String holder, FencingToken token, Duration remaining, int nodes,
		List<Claim> waiting) {

	/**
	 * When the holder's instance asked the nodes for the lock, by its own clock. Not
	 * exact if the clock was set back, as the token then follows the last one.
	 */
	public Instant askedAt() {
		return new Claim(this.holder, this.token.value()).askedAt();
	}

}
