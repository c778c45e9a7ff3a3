package io.quorumlock.node.set;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

import io.quorumlock.time.Entropy;

/**
 * A lock manager as it is registered on the nodes.
 *
 * @param id the id of its instance, a slash, 16 digits for its process, and 16 of its own
 * @param lifetime how long its entry counts
 */
public record Member(String namespace, String id, Duration lifetime) {

	private static final Duration SHORTEST_LIFETIME = Duration.ofMinutes(1);

	private static final String THIS_PROCESS = "/" + digits();

	/** Ends an id. Those of version 0.2 have 32 digits, and so lack it. */
	private static final String VERSION = "03";

	private static final String BY_HAND = "/" + "0".repeat(16);

	/** The lock manager of an application, whose instances all have to use one store. */
	public static Member ofApplication(String namespace, String instance, Duration longestLease) {
		return new Member(namespace, instance + THIS_PROCESS + digits() + VERSION, lifetime(longestLease));
	}

	/** One that code has made for a certain store, perhaps beside others on purpose. */
	public static Member madeByHand(String namespace, String instance, Duration longestLease) {
		return new Member(namespace, instance + BY_HAND + digits() + VERSION, lifetime(longestLease));
	}

	private static String digits() {
		return Entropy.system().id().substring(0, 16);
	}

	/** A lease may be renewed after the instance has registered for the last time. */
	private static Duration lifetime(Duration longestLease) {
		return Collections.max(List.of(longestLease.plus(longestLease.dividedBy(2)), SHORTEST_LIFETIME));
	}

	public Member forAtLeast(Duration shortest) {
		return (this.lifetime.compareTo(shortest) < 0) ? new Member(this.namespace, this.id, shortest) : this;
	}

	public String instance() {
		return this.id.substring(0, this.id.indexOf('/'));
	}

	/**
	 * Whether it is a fault if another member uses another store. Tests keep several
	 * applications in one process.
	 */
	public boolean mustShareStoreWith(String other) {
		return !this.id.contains(BY_HAND) && !other.contains(BY_HAND) && !other.contains(THIS_PROCESS);
	}

	/** Whether an id is that of an instance of version 0.2. */
	public static boolean isOlder(String id) {
		return id.matches(".*/[0-9a-f]{32}");
	}
}
