package io.quorumlock.spring.autoconfigure.properties;

import java.time.Duration;

import io.quorumlock.time.DefaultTimes;

/**
 * The default times for a kind of store, which apply unless properties override them.
 *
 * @param timeout the default of {@code lock.node-timeout}
 * @param followerInterval the longest pause before a follower tries again
 */
public record NodeTimings(Duration timeout, Duration followerInterval) {

	/** The defaults for a store that answers from memory. */
	public static final NodeTimings MEMORY = new NodeTimings(DefaultTimes.NODE_TIMEOUT_IN_MEMORY,
			Duration.ofSeconds(1));

	/**
	 * The defaults for a store on disk. They are longer, because a commit may have to
	 * wait for a disk, and each request is more expensive.
	 */
	public static final NodeTimings DATABASE = new NodeTimings(DefaultTimes.NODE_TIMEOUT_ON_DISK,
			Duration.ofSeconds(5));

}
