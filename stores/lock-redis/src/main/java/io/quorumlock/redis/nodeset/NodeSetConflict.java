package io.quorumlock.redis.nodeset;

/**
 * What an instance does if using a server would let it and another instance acquire the
 * same lock. That can happen when the two are configured with different servers.
 */
public enum NodeSetConflict {

	/** The instance does not use the server until the other instance is gone. */
	REFUSE,

	/** The instance uses the server anyway, and logs a warning. */
	WARN

}
