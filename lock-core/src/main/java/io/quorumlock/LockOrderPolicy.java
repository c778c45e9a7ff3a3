package io.quorumlock;

/**
 * What happens to a call that takes locks in the opposite order to an earlier call. Two
 * such calls deadlock if they run at the same time, until one of their wait times ends.
 * The property {@code lock.policy.order} chooses the value.
 *
 * @since 0.5.0
 */
public enum LockOrderPolicy {

	/** The order of locks is not checked. */
	IGNORE,

	/** The call goes on. The library logs one warning for each inverted order. */
	WARN,

	/**
	 * Each such call throws a {@link LockPolicyException} before the store is asked. This
	 * value is meant for tests.
	 */
	REFUSE

}
