package io.quorumlock.annotation;

/**
 * What happens to a running {@link DistributedLock} method if its lease is lost.
 *
 * @deprecated since 0.3.0 in favor of {@link OnLeaseLost}
 */
@Deprecated(since = "0.3.0")
public enum OnLost {

	/** The same as {@link OnLeaseLost#CONTINUE}. */
	SIGNAL,
	/** The same as {@link OnLeaseLost#INTERRUPT}. */
	INTERRUPT,
	/** The same as {@link OnLeaseLost#CANCEL}. */
	CANCEL,
	/** No value is set, so {@link DistributedLock#onLeaseLost()} applies. */
	UNSET

}
