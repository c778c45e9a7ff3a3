package io.quorumlock;

/**
 * What happens to a call that takes locks in the opposite order to an earlier call. Two
 * such calls deadlock if they run at the same time, until one of their wait times ends.
 * The property {@code lock.policy.order} chooses the value.
 * <p>
 * The check notices the first inverted order, even if the calls never meet. It works as
 * follows:
 * <ul>
 * <li>Different names are compared without their keys, and a ring of three or more names
 * counts too. Two keys of one name are reported only if the same two keys were recently
 * taken in the opposite order.
 * <li>A call holds the locks of the calls around it, the locks that its transaction keeps
 * until the commit, and the last 16 unreleased locks that its thread has acquired in
 * code. Among the keys of one name, only the first and the last 16 are compared.
 * <li>The readers of a read-write lock count like other holders, because a waiting writer
 * blocks them.
 * <li>A request without a wait time cannot deadlock, and is not checked. In observe mode,
 * that applies to every annotated method, and {@link #REFUSE} only warns.
 * <li>{@link #WARN} logs one warning for each pair of names, and one for all keys of a
 * name. {@link #REFUSE} throws even if the method has {@code SKIP} or a fallback method.
 * </ul>
 * <p>
 * Each instance checks only its own calls, without asking the store. It remembers the
 * first 1,000 pairs of names and the last 1,000 pairs of keys, of which one request adds
 * at most 100. It logs at most 1,000 warnings. It misses these cases:
 * <ul>
 * <li>The two orders never occur in the same instance, for example because they belong to
 * different applications.
 * <li>Only a Reactor context or a future carries the outer lock. Kotlin's coroutines are
 * checked.
 * <li>Three or more keys of one name form a ring.
 * <li>Two nested keys oppose the order in which a lock with several keys acquires them.
 * </ul>
 * <p>
 * The check also reports an inversion that is harmless, because both calls hold a common
 * outer lock or because a thread has passed its lease on.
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
	 * value is meant for tests. The lock manager remembers the orders from test to test.
	 * The test that fails may therefore be the one with the right order, but the message
	 * names both places.
	 */
	REFUSE

}
