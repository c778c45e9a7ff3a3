package io.quorumlock.node.set;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

import io.quorumlock.time.Entropy;

/**
 * A lock manager as it is registered on the nodes, so that other instances can see it.
 *
 * @param id the instance id, a slash, 16 hexadecimal digits for the process, 16 for the
 * lock manager, and a version suffix
 * @param lifetime how long the registration counts unless it is repeated
 */
public record RegisteredLockManager(String namespace, String id, Duration lifetime) {

	/** The suffix of the ids of version 0.3, which leaves no metadata on a node. */
	public static final String SUFFIX_OF_0_3 = "03";

	/** The suffix of the ids of version 0.4, which has a roll call of its own. */
	public static final String SUFFIX_OF_0_4 = "04";

	private static final Duration SHORTEST_LIFETIME = Duration.ofMinutes(1);

	private static final String THIS_PROCESS = "/" + digits();

	/**
	 * The suffix of an id: the major and the minor version, which the console shows. Ids
	 * from version 0.2 have only 32 digits, which is how they are recognized.
	 */
	private static final String VERSION = "10";

	/**
	 * Replaces the digits of the process in the id of a lock manager that code has
	 * created.
	 */
	private static final String BY_HAND = "/" + "0".repeat(16);

	/**
	 * Creates the member for the main lock manager of an application. All instances of
	 * the application must use the same store for it.
	 */
	public static RegisteredLockManager ofApplication(String namespace, String instance, Duration longestLease) {
		return new RegisteredLockManager(namespace, instance + THIS_PROCESS + digits() + VERSION,
				lifetime(longestLease));
	}

	/**
	 * Creates the member for a lock manager that code has created for a particular store.
	 * An application may deliberately have several such managers, with different stores.
	 */
	public static RegisteredLockManager madeByHand(String namespace, String instance, Duration longestLease) {
		return new RegisteredLockManager(namespace, instance + BY_HAND + digits() + VERSION, lifetime(longestLease));
	}

	private static String digits() {
		return Entropy.system().id().substring(0, 16);
	}

	/**
	 * Returns a lifetime that outlasts the leases, which may still be renewed after the
	 * instance has registered for the last time.
	 */
	private static Duration lifetime(Duration longestLease) {
		return Collections.max(List.of(longestLease.plus(longestLease.dividedBy(2)), SHORTEST_LIFETIME));
	}

	public RegisteredLockManager forAtLeast(Duration shortest) {
		return (this.lifetime.compareTo(shortest) < 0) ? new RegisteredLockManager(this.namespace, this.id, shortest)
				: this;
	}

	public String instance() {
		return this.id.substring(0, this.id.indexOf('/'));
	}

	/**
	 * Returns whether it is an error if the member with the given id uses another store.
	 * It is not for lock managers that code has created, nor for members in the same
	 * process, because tests run several applications in one process.
	 */
	boolean mustShareStoreWith(String other) {
		return !this.id.contains(BY_HAND) && !other.contains(BY_HAND) && !other.contains(THIS_PROCESS);
	}

	/** Returns whether an id belongs to an instance of version 0.2. */
	public static boolean isOlder(String id) {
		return id.matches(".*/[0-9a-f]{32}");
	}

	/** Returns whether an id belongs to an instance of a version from 0.2 to 0.5. */
	public static boolean isBeforeVersion1(String id) {
		return id.matches(".*/[0-9a-f]{32}(0\\d)?");
	}
}
