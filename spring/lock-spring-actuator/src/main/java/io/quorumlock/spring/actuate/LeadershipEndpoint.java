package io.quorumlock.spring.actuate;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

import io.quorumlock.election.LeaderElection;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.PauseReason;
import io.quorumlock.election.RoleStatus;
import io.quorumlock.election.campaign.CommandReport;
import io.quorumlock.election.campaign.QuorumLeaderElection;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.lang.Nullable;

/**
 * {@link Endpoint @Endpoint} that shows the roles that this instance knows. If its access
 * is unrestricted, it also accepts commands that change the leader.
 */
@Endpoint(id = "leadership", defaultAccess = Access.READ_ONLY)
@SuppressWarnings("deprecation") // Spring Boot 3.5 knows no other @Nullable
public class LeadershipEndpoint {

	private final LeaderElection election;

	public LeadershipEndpoint(LeaderElection election) {
		this.election = election;
	}

	@ReadOperation
	public LeadershipDescriptor leadership() {
		EndpointWait.awaitCandidates(this.election);
		Map<String, RoleStatus> roles = new TreeMap<>();
		this.election.roles().forEach((role) -> roles.put(role, this.election.leadership(role).status()));
		return new LeadershipDescriptor(this.election.instanceId(), roles);
	}

	/**
	 * Returns the status of a role, or {@code null} if this instance does not know it.
	 */
	@ReadOperation
	public @Nullable RoleStatus role(@Selector String role) {
		if (!knows(role)) {
			return null;
		}
		EndpointWait.awaitCandidates(this.election);
		return this.election.leadership(role).status();
	}

	/**
	 * Changes the leader of a role, or pauses or resumes this instance's campaign for it.
	 * @param action {@code stepDown}, {@code transfer}, {@code pause} or {@code resume}
	 * @param to for {@code transfer}, the id of the instance that is to lead
	 * @param expectedTerm the term to end, or {@code null} for the current term
	 * @param cooldown how long the former leader stays out of the election, or
	 * {@code null} for the configured time
	 * @param drainTimeout how long to wait for the leader's running work, or {@code null}
	 * for the configured time
	 */
	@WriteOperation
	public CommandOutcome command(@Selector String role, @Nullable String action, @Nullable String to,
			@Nullable Long expectedTerm, @Nullable Duration cooldown, @Nullable Duration drainTimeout) {
		// Asking for the status of a role would register it
		if (!knows(role) && !(("stepDown".equals(action) || "transfer".equals(action)) && isLedElsewhere(role))) {
			return new CommandOutcome(CommandOutcome.UNKNOWN_ROLE, "Role '" + role + "' is unknown to this instance");
		}
		try {
			return command(role, switch (String.valueOf(action)) {
				case "stepDown" -> new LeadershipCommand.StepDown(expectedTerm, cooldown, drainTimeout);
				case "transfer" -> new LeadershipCommand.Transfer(requireSuccessor(to), expectedTerm, drainTimeout);
				case "pause" -> new LeadershipCommand.Pause(PauseReason.OPERATOR);
				case "resume" -> new LeadershipCommand.Resume(PauseReason.OPERATOR);
				default ->
					throw new IllegalArgumentException("'action' must be one of [stepDown, transfer, pause, resume]");
			});
		}
		catch (IllegalArgumentException ex) {
			return new CommandOutcome(CommandOutcome.INVALID, String.valueOf(ex.getMessage()));
		}
	}

	private static String requireSuccessor(@Nullable String to) {
		if (to == null || to.isBlank()) {
			throw new IllegalArgumentException("transfer needs 'to', the id of the instance that is to lead");
		}
		return to;
	}

	private CommandOutcome command(String role, LeadershipCommand command) {
		CommandReport report = EndpointWait
			.awaitUnlessInterrupted((this.election instanceof QuorumLeaderElection own) ? own.command(role, command)
					: this.election.leadership(role).command(command).thenApply(CommandReport::of));
		return (report != null) ? CommandOutcome.of(report, "leadership") : noAnswer();
	}

	private static CommandOutcome noAnswer() {
		return new CommandOutcome(CommandOutcome.NO_ANSWER,
				"No answer yet: the command may still take effect, so check the role again");
	}

	/** An instance that does not campaign for a role can still forward its commands. */
	private boolean isLedElsewhere(String role) {
		try {
			return this.election instanceof QuorumLeaderElection own
					&& Boolean.TRUE.equals(EndpointWait.awaitUnlessInterrupted(own.hasLeader(role)));
		}
		catch (IllegalArgumentException ex) {
			return false;
		}
	}

	private boolean knows(String role) {
		return this.election.roles().contains(role);
	}

	/** All roles by name, as the instance that answers the request sees them. */
	public record LeadershipDescriptor(String instanceId,
			Map<String, RoleStatus> roles) implements OperationResponseBody {
	}

}
