package io.quorumlock.annotation;

import java.util.Optional;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if a {@link LeaderOnly} method is called on an instance that is not the leader
 * of the role, and the call may not be skipped. The method did not run.
 *
 * @see LeaderOnly#onFollower()
 */
public final class NotLeaderException extends RuntimeException {

	private static final long serialVersionUID = 1L;

	private final String role;

	private final @Nullable String leader;

	/**
	 * Creates an exception for a call on a follower.
	 * @param role the role that this instance does not lead
	 * @param leader the instance id of the last known leader, or {@code null} if no
	 * leader is known yet
	 */
	public NotLeaderException(String role, @Nullable String leader) {
		this(role, leader,
				((leader != null) ? "the last known leader is '" + leader + "'. Call the method on the leader"
						: "no leader is known yet. Try again later")
						+ ", or use onFollower = SKIP to do nothing on followers. A fallbackMethod can also take such "
						+ "calls");
	}

	private NotLeaderException(String role, @Nullable String leader, String advice) {
		super("This instance does not lead '" + role + "'; " + advice);
		this.role = role;
		this.leader = leader;
	}

	/**
	 * Creates the exception for a message listener. Its message does not recommend
	 * {@code SKIP}, which would lose messages. This method is internal and may change in
	 * any version.
	 * @param role the role that this instance does not lead
	 * @param leader the instance id of the last known leader, or {@code null} if no
	 * leader is known yet
	 * @return the exception
	 * @hidden
	 */
	public static NotLeaderException ofListener(String role, @Nullable String leader) {
		return new NotLeaderException(role, leader, "the listener has not handled the message, which is left to "
				+ ((leader != null) ? "the leader (last known: '" + leader + "')" : "the next leader") + ". That is "
				+ "harmless during a hand-over. If it happens all the time, run the listener's container only on the "
				+ "leader");
	}

	/**
	 * Returns the role that this instance does not lead.
	 * @return the name of the role
	 */
	public String getRole() {
		return this.role;
	}

	/**
	 * Returns the last leader that this instance has seen. The role may have a different
	 * leader by now.
	 * @return the instance id of the leader, or empty if no leader is known yet
	 */
	public Optional<String> getLeader() {
		return Optional.ofNullable(this.leader);
	}

}
