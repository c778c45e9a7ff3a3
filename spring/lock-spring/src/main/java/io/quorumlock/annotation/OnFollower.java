package io.quorumlock.annotation;

/**
 * What a call of a {@link LeaderOnly} method does on an instance that is not the leader.
 */
public enum OnFollower {

	/**
	 * The method does not run. The call returns {@code null}, an empty
	 * {@link java.util.Optional}, an empty {@code Mono} or {@code Flux}, or a future that
	 * is completed with {@code null}. If a Kotlin function would have to return
	 * {@code null} for a non-null type, the call throws {@link IllegalStateException}.
	 */
	SKIP,
	/** The call throws {@link NotLeaderException}. */
	THROW

}
