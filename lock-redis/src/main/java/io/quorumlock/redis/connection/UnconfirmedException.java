package io.quorumlock.redis.connection;

/** Too few replicas have what the server answered, so a failover could undo it. */
final class UnconfirmedException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	UnconfirmedException(long replicas, int needed) {
		super(replicas + " of the " + needed + " replicas that lock.replicas demands have confirmed it in time");
	}

}
