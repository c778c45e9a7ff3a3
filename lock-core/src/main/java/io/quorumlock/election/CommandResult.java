package io.quorumlock.election;

/**
 * The result of a {@link LeadershipCommand}.
 * <p>
 * The {@code leadership} endpoint answers a command with a {@code result} and a
 * {@code message}, and with one of the following HTTP statuses:
 * <ul>
 * <li>200 for {@link #DONE}.
 * <li>202 for {@link #FORWARDED}.
 * <li>400 for {@code INVALID}: the action is unknown, {@code to} is missing, or a
 * duration is negative or longer than 365 days.
 * <li>404 for {@code UNKNOWN_ROLE}: this instance does not know the role, and has found
 * no leader to which it could forward the command.
 * <li>409 for {@link #WRONG_TERM}, {@link #NO_LEADER} and {@link #NOT_CAMPAIGNING}.
 * <li>409 for {@code UNREACHABLE}: the command cannot reach the leader. The message names
 * the instance to which you have to send it.
 * <li>422 for {@link #UNKNOWN_CANDIDATE}.
 * <li>503 for {@code NO_ANSWER}: the store is unavailable or slow. The message says
 * whether the command may still take effect.
 * </ul>
 */
public enum CommandResult {

	/** This instance has accepted the command, and carries it out itself. */
	DONE,
	/**
	 * The command was sent to the leader, which is another instance. This does not
	 * confirm that the leader has received it. On a store that passes no messages, the
	 * leader finds it within 15 seconds.
	 */
	FORWARDED,
	/** The command was refused, because the current term is not the expected term. */
	WRONG_TERM,
	/**
	 * The command was refused, because no leader is known, the command cannot reach the
	 * leader, or this instance is already giving the role up.
	 */
	NO_LEADER,
	/**
	 * The command was refused, because the requested successor is not a known candidate.
	 */
	UNKNOWN_CANDIDATE,
	/**
	 * The command was refused, because this instance does not campaign for the role, or
	 * has stopped campaigning.
	 */
	NOT_CAMPAIGNING

}
