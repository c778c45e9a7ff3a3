package io.quorumlock.spring.autoconfigure.properties;

import java.time.Duration;

/**
 * What suits a type of node, unless it is configured.
 *
 * @param followerInterval the longest pause before a follower tries again
 */
public record NodeTimings(Duration timeout, Duration followerInterval) {

	/** Nodes that answer from their memory. */
	public static final NodeTimings MEMORY = new NodeTimings(Duration.ofMillis(50), Duration.ofSeconds(1));

	/**
	 * A database: a commit may have to wait for a disk, and each question costs it more.
	 */
	public static final NodeTimings DATABASE = new NodeTimings(Duration.ofSeconds(1), Duration.ofSeconds(5));

}
