package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.election.CommandResult;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.RevokeCause;
import io.quorumlock.election.term.RoleSettings;
import io.quorumlock.election.term.StepDownPlan;
import io.quorumlock.election.term.TermLifecycle;
import io.quorumlock.quorum.command.Delivery;
import io.quorumlock.status.HolderOrWaiter;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the commands for the leader of a role, or forwards them if another instance
 * leads. Used on the engine's thread only, on which the returned stages also complete.
 */
record LeadershipCommandHandler(Campaign campaign) {

	/** Handles a command to step down or to transfer the role. */
	CompletionStage<CommandReport> handle(LeadershipCommand command) {
		if (command instanceof LeadershipCommand.StepDown stepDown) {
			return refreshLeader().thenCompose(
					(done) -> end(stepDown.expectedTerm(), null, stepDown.cooldown(), stepDown.drainTimeout()));
		}
		return this.campaign.channel.board.refresh()
			.thenCompose((hasRead) -> transfer((LeadershipCommand.Transfer) command, hasRead));
	}

	private CompletionStage<CommandReport> transfer(LeadershipCommand.Transfer transfer, boolean knowsCandidates) {
		if (this.campaign.candidates.include(transfer.to())) {
			return refreshLeader()
				.thenCompose((done) -> end(transfer.expectedTerm(), transfer.to(), null, transfer.drainTimeout()));
		}
		return knowsCandidates ? report(CommandResult.UNKNOWN_CANDIDATE) : CompletableFuture
			.completedStage(new CommandReport(CommandResult.UNKNOWN_CANDIDATE, null, Delivery.UNAVAILABLE));
	}

	/**
	 * Carries out a forwarded command, unless the term that it names is over or its
	 * successor is unknown.
	 */
	void handle(RoleMessage.StepDownRequested request) {
		TermLifecycle current = this.campaign.term;
		String successor = request.successor();
		boolean possible = successor == null || this.campaign.candidates.include(successor);
		if (current != null && current.gate().number() == request.term() && possible) {
			current.stepDown(plan(request));
		}
	}

	/**
	 * Forwards a command to run a job. If this instance leads, the result is
	 * {@link CommandResult#DONE}, and the caller runs the job.
	 */
	CompletionStage<CommandReport> run(String job, RunCommands runs) {
		return ((this.campaign.term == null) ? this.campaign.acquirer.refreshLeader()
				: CompletableFuture.<Void>completedStage(null))
			.thenCompose((done) -> {
				TermLifecycle current = this.campaign.term;
				if (current != null) {
					return report(current.isEnding() ? CommandResult.NO_LEADER : CommandResult.DONE);
				}
				return this.campaign.leaders.leader()
					.map((leader) -> runs.send(this.campaign.context.role(), leader, job)
						.thenApply((delivery) -> CommandReport.forwarded(leader.instanceId(), delivery)))
					.orElseGet(this::noLeader);
			});
	}

	/** Asks the store who leads, if that is unknown or no message would have told. */
	private CompletionStage<Void> refreshLeader() {
		boolean mayBeOutdated = this.campaign.channel.polls() || leader() == null;
		return (this.campaign.term == null && mayBeOutdated) ? this.campaign.acquirer.refreshLeader()
				: CompletableFuture.completedStage(null);
	}

	private CompletionStage<CommandReport> end(@Nullable Long expected, @Nullable String successor,
			@Nullable Duration cooldown, @Nullable Duration drainTimeout) {
		HolderOrWaiter leader = leader();
		if (leader == null) {
			return noLeader();
		}
		if (expected != null && expected != leader.token()) {
			return report(CommandResult.WRONG_TERM);
		}
		if (leader.instanceId().equals(successor)) {
			return report(CommandResult.DONE);
		}
		// The successor may have withdrawn while the store was asked for the leader
		if (successor != null && !this.campaign.candidates.include(successor)) {
			return report(CommandResult.UNKNOWN_CANDIDATE);
		}
		RoleMessage.StepDownRequested request = new RoleMessage.StepDownRequested(this.campaign.context.role(),
				leader.token(), successor, cooldown, drainTimeout);
		TermLifecycle current = this.campaign.term;
		if (current != null && current.isEnding()) {
			return report(CommandResult.NO_LEADER);
		}
		if (current != null) {
			handle(request);
			return report(CommandResult.DONE);
		}
		return this.campaign.channel.send(leader.instanceId(), request)
			.thenApply((delivery) -> CommandReport.forwarded(leader.instanceId(), delivery));
	}

	private CompletionStage<CommandReport> noLeader() {
		return CompletableFuture.completedStage(new CommandReport(CommandResult.NO_LEADER, null,
				this.campaign.leaders.isQuorumReached() ? null : Delivery.UNAVAILABLE));
	}

	// This instance's own term comes first. If the store has lost its highest tokens, a
	// term that is over may have a higher number
	private @Nullable HolderOrWaiter leader() {
		TermLifecycle current = this.campaign.term;
		if (current != null) {
			return new HolderOrWaiter(this.campaign.context.self(), current.gate().number());
		}
		return this.campaign.leaders.leader()
			.map((leader) -> new HolderOrWaiter(leader.instanceId(), leader.term()))
			.orElse(null);
	}

	private StepDownPlan plan(RoleMessage.StepDownRequested request) {
		RoleSettings settings = this.campaign.context.settings();
		return new StepDownPlan(RevokeCause.STEP_DOWN, request.successor(),
				Objects.requireNonNullElse(request.cooldown(), settings.cooldown()),
				Objects.requireNonNullElse(request.drainTimeout(), settings.drainTimeout()), false);
	}

	static CompletionStage<CommandReport> report(CommandResult result) {
		return CompletableFuture.completedStage(CommandReport.of(result));
	}

}
