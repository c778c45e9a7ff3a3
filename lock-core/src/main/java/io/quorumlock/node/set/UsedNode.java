package io.quorumlock.node.set;

import io.quorumlock.log.Loggers;
import io.quorumlock.log.WarnOnce;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** A node in the set of a {@link NodeSetGuard}. Times are ticks of that guard. */
final class UsedNode {

	private static final Logger logger = Loggers.get(NodeSetGuard.class);

	final String identity;

	/** Is {@code null} while the connection is lost. */
	@Nullable NodeSetRegistry registry;

	long lostAt;

	/** Whether another attempt to register is already scheduled. */
	boolean isRetrying;

	private long registeredAt;

	private boolean isBlocked;

	private final WarnOnce warnOnce = new WarnOnce(logger);

	/** Creates a node on which this instance has just registered. */
	UsedNode(String identity, NodeSetRegistry registry, long now) {
		this.identity = identity;
		this.registry = registry;
		this.registeredAt = now;
	}

	void registered(long now) {
		this.registeredAt = now;
		this.isBlocked = false;
		this.warnOnce.reset();
	}

	/**
	 * Notes that the registry is blocked, and warns after a whole tick without a
	 * registration.
	 */
	void blocked(long now, String node, String reason) {
		this.isBlocked = true;
		if (now - this.registeredAt > 1) {
			this.warnOnce.atWarn().addKeyValue("node", node).log("This instance keeps its locks, but {}", reason);
		}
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
