package io.quorumlock.annotation;

/**
 * What a call of a {@link DistributedLock} method does if the store is unavailable. A
 * store of several servers is unavailable if too few of them can vote.
 */
public enum OnUnavailable {

	/** The call throws {@link io.quorumlock.QuorumUnavailableException}. */
	THROW,
	/**
	 * The method does not run. The call returns {@code null}, an empty
	 * {@link java.util.Optional}, an empty {@code Mono} or {@code Flux}, or a future that
	 * is completed with {@code null}. If a Kotlin function would have to return
	 * {@code null} for a non-null type, the call throws {@link IllegalStateException}.
	 */
	SKIP

}
