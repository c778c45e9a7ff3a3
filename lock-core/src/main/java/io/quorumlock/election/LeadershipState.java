package io.quorumlock.election;

/**
 * The state of an instance in its campaign for a role.
 * <p>
 * A planned hand-over passes through {@link #DRAINING}, {@link #RELEASING} and
 * {@link #COOLDOWN}. An unplanned end of a term leads to {@link #LOST}. The state
 * {@link #WARMING} occurs only with {@code lock.leader.warm-up: true}.
 * <p>
 * The {@code leadership} endpoint shows the state of each role and its last changes, as
 * the instance that you ask sees them. It also shows the time that is left on the lease,
 * and the number of work leases in use. Each running listener container counts as one
 * work lease.
 */
public enum LeadershipState {

	/** The instance does not lead, and waits for the role to become free. */
	STANDBY,
	/** The instance is asking the store for the role. */
	ACQUIRING,
	/**
	 * The instance holds the role's lease, but starts to lead only after its listeners
	 * have handled {@link LeadershipGranted}.
	 */
	WARMING,
	/** The instance is the leader. */
	LEADING,
	/**
	 * The instance is the leader, but a renewal of its lease has failed or is late, or
	 * the first attempt to reconnect to the store has failed.
	 */
	AT_RISK,
	/**
	 * The instance is stepping down. It starts no new work, and holds the lease until the
	 * work in progress is done.
	 */
	DRAINING,
	/** The instance is giving up the role's lease. */
	RELEASING,
	/** The instance has stepped down, and waits for a while before it campaigns again. */
	COOLDOWN,
	/** The instance has lost the role's lease, and is notifying its listeners. */
	LOST;

	/**
	 * Returns whether an instance in this state is the leader and may start new work.
	 * @return {@code true} for {@link #LEADING} and {@link #AT_RISK}
	 */
	public boolean isLeading() {
		return this == LEADING || this == AT_RISK;
	}

}
