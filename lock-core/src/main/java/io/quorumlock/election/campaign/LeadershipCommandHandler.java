package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;

import io.quorumlock.election.CommandResult;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.RevokeCause;
import io.quorumlock.election.term.RoleContext;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.election.term.StepDownPlan;
import io.quorumlock.election.term.TermLifecycle;
import io.quorumlock.status.HolderOrWaiter;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the commands to step down and to transfer a role, or forwards them if
 * another instance leads. Used on the engine's thread only.
 *
 * @param term supplies the term that this instance leads, or {@code null} if it is a
 * follower
 */
record LeadershipCommandHandler(RoleContext context, RoleChannel channel, LeaderTracker leaders,
		CandidateTracker candidates, Supplier<@Nullable TermLifecycle> term) {

	CommandResult handle(LeadershipCommand command) {
		if (command instanceof LeadershipCommand.StepDown stepDown) {
			return end(stepDown.expectedTerm(), null, stepDown.cooldown(), stepDown.drainTimeout());
		}
		LeadershipCommand.Transfer transfer = (LeadershipCommand.Transfer) command;
		return this.candidates.include(transfer.to())
				? end(transfer.expectedTerm(), transfer.to(), null, transfer.drainTimeout())
				: CommandResult.UNKNOWN_CANDIDATE;
	}

	/**
	 * Carries out a forwarded command, unless the term that it names is over or its
	 * successor is unknown.
	 */
	void handle(RoleMessage.StepDownRequested request) {
		TermLifecycle current = this.term.get();
		String successor = request.successor();
		boolean possible = successor == null || this.candidates.include(successor);
		if (current != null && current.gate().number() == request.term() && possible) {
			current.stepDown(plan(request));
		}
	}

	private CommandResult end(@Nullable Long expected, @Nullable String successor, @Nullable Duration cooldown,
			@Nullable Duration drainTimeout) {
		HolderOrWaiter leader = leader();
		if (leader == null) {
			if (expected == null) {
				return CommandResult.NO_LEADER;
			}
			// The operator has named a term, so there is a leader that this instance has
			// not found yet
			this.channel.post(new RoleMessage.StepDownRequested(this.context.role(), expected, successor, cooldown,
					drainTimeout));
			return CommandResult.FORWARDED;
		}
		if (expected != null && expected != leader.token()) {
			return CommandResult.WRONG_TERM;
		}
		if (leader.instanceId().equals(successor)) {
			return CommandResult.DONE;
		}
		RoleMessage.StepDownRequested request = new RoleMessage.StepDownRequested(this.context.role(), leader.token(),
				successor, cooldown, drainTimeout);
		TermLifecycle current = this.term.get();
		if (current != null && current.isEnding()) {
			return CommandResult.NO_LEADER;
		}
		if (current != null) {
			handle(request);
			return CommandResult.DONE;
		}
		this.channel.post(request);
		return CommandResult.FORWARDED;
	}

	// This instance's own term comes first. If the store has lost its highest tokens, a
	// term that is over may have a higher number
	private @Nullable HolderOrWaiter leader() {
		TermLifecycle current = this.term.get();
		if (current != null) {
			return new HolderOrWaiter(this.context.self(), current.gate().number());
		}
		return this.leaders.leader()
			.map((leader) -> new HolderOrWaiter(leader.instanceId(), leader.term()))
			.orElse(null);
	}

	private StepDownPlan plan(RoleMessage.StepDownRequested request) {
		RoleSettings settings = this.context.settings();
		return new StepDownPlan(RevokeCause.STEP_DOWN, request.successor(),
				Objects.requireNonNullElse(request.cooldown(), settings.cooldown()),
				Objects.requireNonNullElse(request.drainTimeout(), settings.drainTimeout()), false);
	}

}
