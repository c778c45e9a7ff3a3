package io.quorumlock.election.campaign;

import io.quorumlock.election.CommandResult;
import io.quorumlock.quorum.command.Delivery;
import org.jspecify.annotations.Nullable;

/**
 * The result of a command for a leader, with the details that an operator needs.
 * Internal: may change in any version.
 *
 * @param leader the id of the leader if the command was meant for another instance
 * @param delivery what has become of the command on its way, if it needed the store
 */
public record CommandReport(CommandResult result, @Nullable String leader, @Nullable Delivery delivery) {

	/** Returns the report for a command that has not left this instance. */
	public static CommandReport of(CommandResult result) {
		return new CommandReport(result, null, null);
	}

	static CommandReport forwarded(String leader, Delivery delivery) {
		return new CommandReport(delivery.isRefusal() ? CommandResult.NO_LEADER : CommandResult.FORWARDED, leader,
				delivery);
	}

}
