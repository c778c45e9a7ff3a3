package io.quorumlock.annotation;

/**
 * What happens to a running {@link LeaderOnly} method if its work lease is lost.
 *
 * @deprecated since 0.3.0 in favor of {@link OnLeaseLost}
 */
@Deprecated(since = "0.3.0")
public enum OnLoss {

	/** The same as {@link OnLeaseLost#CANCEL}. */
	CANCEL,
	/** The same as {@link OnLeaseLost#INTERRUPT}. */
	INTERRUPT,
	/** The same as {@link OnLeaseLost#CONTINUE}. */
	WAIT,
	/** No value is set, so {@link LeaderOnly#onLeaseLost()} applies. */
	UNSET

}
