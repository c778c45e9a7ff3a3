package io.quorumlock.spring.actuate;

import io.quorumlock.election.CommandResult;

/**
 * The response to a command that an endpoint received for a role or a job.
 *
 * @param result the name of a {@link CommandResult}, {@code INVALID} if an argument is
 * invalid, {@code UNKNOWN_ROLE} if this instance does not know the role, or
 * {@code NO_ANSWER} if the command was not confirmed in time
 * @param message an explanation for the operator
 */
public record CommandOutcome(String result, String message) {

	static final String INVALID = "INVALID";

	static final String UNKNOWN_ROLE = "UNKNOWN_ROLE";

	static final String NO_ANSWER = "NO_ANSWER";

	static CommandOutcome of(CommandResult result) {
		return new CommandOutcome(result.name(), switch (result) {
			case DONE -> "Done by this instance";
			case FORWARDED -> "Forwarded to the leader. If nothing changes, send the command to that instance";
			case WRONG_TERM -> "Not done: the current term is not the expected one";
			case NO_LEADER -> "Not done: no leader is known";
			case UNKNOWN_CANDIDATE -> "Not done: 'to' is not a known candidate for the role";
			case NOT_CAMPAIGNING -> "Not done: this instance does not campaign for the role";
		});
	}

}
