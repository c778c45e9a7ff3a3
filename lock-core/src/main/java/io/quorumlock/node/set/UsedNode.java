package io.quorumlock.node.set;

import org.jspecify.annotations.Nullable;

/** A node in the set of a {@link NodeSetGuard}. Times are ticks of that guard. */
final class UsedNode {

	final String identity;

	/** Is {@code null} while the connection is lost. */
	@Nullable NodeSetRegistry registry;

	long lostAt;

	/** Whether another attempt to register is already scheduled. */
	boolean isRetrying;

	private long registeredAt;

	private boolean isBlocked;

	private boolean hasWarned;

	/** Creates a node on which this instance has just registered. */
	UsedNode(String identity, NodeSetRegistry registry, long now) {
		this.identity = identity;
		this.registry = registry;
		this.registeredAt = now;
	}

	void registered(long now) {
		this.registeredAt = now;
		this.isBlocked = false;
		this.hasWarned = false;
	}

	/**
	 * Notes that the registry is blocked.
	 * @return whether to warn, which is once, after a whole tick without a registration
	 */
	boolean blocked(long now) {
		this.isBlocked = true;
		boolean warns = !this.hasWarned && now - this.registeredAt > 1;
		this.hasWarned |= warns;
		return warns;
	}

	/**
	 * Returns whether the registry has been blocked for so long that this instance's
	 * entry may have expired. Another instance may then have started without seeing this
	 * one.
	 */
	boolean hasLapsed(long now, long lifetime) {
		return this.isBlocked && now - this.registeredAt >= lifetime;
	}

}
