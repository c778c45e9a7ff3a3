package io.quorumlock.redis.connection;

/**
 * Signals that too few replicas have confirmed a batch, so that a failover could undo it.
 */
final class UnconfirmedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	UnconfirmedException(long replicas, int needed) {
		super(replicas + " of the " + needed
				+ " replicas that lock.replicas demands have confirmed it in time; check the replicas");
	}

}
