package io.quorumlock.annotation;

/**
 * How a {@link LeaderOnly} method ends on an instance that does not lead.
 */
public enum OnFollower {

	/**
	 * Returns without running: {@code null}, an empty {@link java.util.Optional} or
	 * publisher, or a stage completed with {@code null}. A Kotlin function that would
	 * return {@code null} for a non-null type throws {@link IllegalStateException}.
	 */
	SKIP,
	/** Throws {@link NotLeaderException}. */
	THROW

}
