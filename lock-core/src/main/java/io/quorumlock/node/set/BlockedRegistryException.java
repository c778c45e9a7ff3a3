package io.quorumlock.node.set;

import java.io.Serial;

/**
 * Thrown if a {@link NodeSetRegistry} cannot be used for now, although its connection
 * works and leads to the same data in which this instance has registered before.
 */
public final class BlockedRegistryException extends RuntimeException {

	@Serial
	private static final long serialVersionUID = 1L;

	/**
	 * Creates an exception. The message states the problem and its remedy, and contains
	 * no secrets.
	 */
	public BlockedRegistryException(String message) {
		super(message);
	}

}
