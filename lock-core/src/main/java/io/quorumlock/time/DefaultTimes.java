package io.quorumlock.time;

import java.time.Duration;

/**
 * The default times that the engine, the stores and the Spring properties share. The
 * defaults that only the engine needs are in {@code QuorumSettings.defaults}.
 */
public final class DefaultTimes {

	/** The node timeout for a store that answers from memory. */
	public static final Duration NODE_TIMEOUT_IN_MEMORY = Duration.ofMillis(50);

	/** The node timeout for a store that may have to wait for its disk. */
	public static final Duration NODE_TIMEOUT_ON_DISK = Duration.ofSeconds(1);

	/** How far the clock of an instance may be ahead of a node's clock. */
	public static final Duration MAX_CLOCK_SKEW = Duration.ofHours(1);

	/** How long a node keeps the highest token of a lock that is no longer used. */
	public static final Duration FENCE_RETENTION = MAX_CLOCK_SKEW.multipliedBy(2);

	/** The pause before the first attempt to reconnect. */
	public static final Duration FIRST_RECONNECT_PAUSE = Duration.ofMillis(50);

	/** The longest pause between two attempts to reconnect. */
	public static final Duration LONGEST_RECONNECT_PAUSE = Duration.ofMillis(500);

	private DefaultTimes() {
	}

}
