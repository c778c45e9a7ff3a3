package io.quorumlock.spring.actuate;

import io.quorumlock.election.CommandResult;
import io.quorumlock.election.campaign.CommandReport;
import io.quorumlock.quorum.command.Delivery;

/**
 * The response to a command that an endpoint received for a role or a job.
 *
 * @param result the name of a {@link CommandResult}, {@code INVALID} if an argument is
 * invalid, {@code UNKNOWN_ROLE} if this instance does not know the role,
 * {@code UNREACHABLE} if the command cannot reach the leader, or {@code NO_ANSWER} if the
 * command was not confirmed in time
 * @param message an explanation for the operator
 */
public record CommandOutcome(String result, String message) {

	static final String INVALID = "INVALID";

	static final String UNKNOWN_ROLE = "UNKNOWN_ROLE";

	static final String NO_ANSWER = "NO_ANSWER";

	static final String UNREACHABLE = "UNREACHABLE";

	static final String STORE_UNAVAILABLE = "Not done: the store is unavailable. Send the command again later";

	/**
	 * Describes the result of a command for a leader.
	 * @param endpoint the id of the endpoint that has received the command
	 */
	static CommandOutcome of(CommandReport report, String endpoint) {
		Delivery delivery = report.delivery();
		if (delivery == null) {
			return of(report.result());
		}
		String leader = "the leader " + report.leader();
		return switch (delivery) {
			case SAVED -> new CommandOutcome(report.result().name(),
					"Forwarded to " + leader + ". If that instance is running"
							+ (endpoint.equals("lockjobs") ? ", has the job" : "")
							+ " and still leads, it carries the command out within 15 seconds");
			case UNAVAILABLE -> new CommandOutcome(NO_ANSWER, STORE_UNAVAILABLE);
			case SENT -> new CommandOutcome(report.result().name(),
					"Forwarded to " + leader + ". If nothing changes, send the command to that instance");
			case UNCONFIRMED -> new CommandOutcome(NO_ANSWER, "The store has not confirmed the command for " + leader
					+ ". The command may still take effect, so check again in 15 seconds");
			case NOT_ACCEPTED -> new CommandOutcome(UNREACHABLE,
					"Not done: " + leader + " does not accept the command. That instance needs " + access(endpoint));
			case UNREACHABLE -> new CommandOutcome(UNREACHABLE,
					"Not done: the command cannot reach " + leader
							+ ". It may run an older version, or the store may refuse messages. "
							+ "Send the command to that instance, which needs " + access(endpoint));
		};
	}

	/** Names the settings with which an instance accepts the commands of an endpoint. */
	static String access(String endpoint) {
		return "the exposed endpoint '" + endpoint + "' and 'management.endpoint." + endpoint
				+ ".access: unrestricted'";
	}

	/** Returns the HTTP status for this outcome. */
	int status() {
		return switch (this.result) {
			case UNKNOWN_ROLE -> 404;
			case INVALID -> 400;
			case NO_ANSWER -> 503;
			case UNREACHABLE -> 409;
			default -> switch (CommandResult.valueOf(this.result)) {
				case DONE -> 200;
				case FORWARDED -> 202;
				// The role exists, but its state does not allow the command
				case WRONG_TERM, NO_LEADER, NOT_CAMPAIGNING -> 409;
				case UNKNOWN_CANDIDATE -> 422;
			};
		};
	}

	private static CommandOutcome of(CommandResult result) {
		return new CommandOutcome(result.name(), switch (result) {
			case DONE -> "Done by this instance";
			case FORWARDED -> "Forwarded to the leader. If nothing changes, send the command to that instance";
			case WRONG_TERM -> "Not done: the current term is not the expected one";
			case NO_LEADER -> "Not done: no leader is known";
			case UNKNOWN_CANDIDATE ->
				"Not done: 'to' is not a known candidate for the role. An instance is no candidate "
						+ "while it is paused, not ready, or cooling down after a term";
			case NOT_CAMPAIGNING -> "Not done: this instance does not campaign for the role";
		});
	}

}
