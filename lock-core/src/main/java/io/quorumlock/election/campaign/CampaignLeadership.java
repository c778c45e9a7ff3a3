package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

import io.quorumlock.FencingToken;
import io.quorumlock.Lease;
import io.quorumlock.election.CommandResult;
import io.quorumlock.election.Leader;
import io.quorumlock.election.Leadership;
import io.quorumlock.election.LeadershipCommand;
import io.quorumlock.election.PauseReason;
import io.quorumlock.election.RoleStatus;
import io.quorumlock.election.term.LeaderGate;
import io.quorumlock.election.term.TermLifecycle;
import io.quorumlock.quorum.engine.ActionContext;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Leadership} view of a {@link Campaign}. It answers the application's
 * questions on the calling thread, and passes commands and messages to the campaign on
 * the engine's thread.
 */
final class CampaignLeadership implements Leadership {

	final Campaign campaign;

	private final LeadershipCommandHandler commands;

	private final RoleMessageHandler messages;

	private volatile boolean tracksLeader;

	CampaignLeadership(Campaign campaign) {
		this.campaign = campaign;
		this.commands = new LeadershipCommandHandler(campaign);
		this.messages = new RoleMessageHandler(campaign, this.commands);
	}

	@Override
	public String role() {
		return this.campaign.context.role();
	}

	@Override
	public boolean isLeader() {
		LeaderGate gate = gate();
		return gate != null && gate.isOpen();
	}

	@Override
	public Optional<FencingToken> term() {
		LeaderGate gate = gate();
		if (gate == null || !gate.isOpen()) {
			return Optional.empty();
		}
		callers().tokenRead(gate.lease().lock());
		return Optional.of(gate.lease().fencingToken());
	}

	@Override
	public Optional<Lease> enter() {
		LeaderGate gate = gate();
		Lease work = (gate != null) ? gate.enter() : null;
		if (work == null) {
			return Optional.empty();
		}
		try {
			return Optional.of(callers().watch(work));
		}
		catch (Error ex) {
			work.close();
			throw ex;
		}
	}

	private ActionContext callers() {
		return this.campaign.context.engine().actionContext();
	}

	@Override
	public Optional<Leader> leader() {
		if (!this.tracksLeader && !this.campaign.started) {
			this.tracksLeader = true;
			this.campaign.context.later(this::trackLeader);
		}
		return this.campaign.leaders.leader();
	}

	private void trackLeader() {
		if (!this.campaign.ended) {
			this.campaign.channel.listen();
			this.campaign.acquirer.pollLeader();
		}
	}

	@Override
	public RoleStatus status() {
		LeaderGate gate = gate();
		Duration trust = (gate != null && gate.isOpen()) ? gate.lease().remaining() : Duration.ZERO;
		return new RoleStatus(role(), this.campaign.transitions.state(),
				this.campaign.started && this.campaign.acquirer.isAlive(), Set.copyOf(this.campaign.pauses),
				leader().orElse(null), trust, (gate != null) ? gate.inFlight() : 0, this.campaign.candidates.all(),
				this.campaign.transitions.recent(), this.campaign.context.events().busy());
	}

	@Override
	public CompletionStage<CommandResult> command(LeadershipCommand command) {
		return report(command).thenApply(CommandReport::result);
	}

	/** Does what {@link #command} does, and adds the details to the result. */
	CompletionStage<CommandReport> report(LeadershipCommand command) {
		if (command instanceof LeadershipCommand.Resume resume && resume.reason() == PauseReason.SUSPENDED
				&& this.campaign.started && this.campaign.pauses.equals(Set.of(PauseReason.SUSPENDED))) {
			// A resumed application does not know yet whether it leads, just like an
			// application that has just started
			this.campaign.firstAttempt.begin();
		}
		return ask(() -> this.campaign.quiesced ? LeadershipCommandHandler.report(CommandResult.NOT_CAMPAIGNING)
				: handle(command));
	}

	/** Forwards a command to run a job, unless this instance leads. */
	CompletionStage<CommandReport> requestRun(String job, RunCommands runs) {
		CompletableFuture<Void> attempt = this.campaign.firstAttempt.outcome();
		return (attempt != null) ? attempt.thenCompose((ended) -> ask(() -> this.commands.run(job, runs)))
				: ask(() -> this.commands.run(job, runs));
	}

	/** Handles a command on the engine's thread, and reports on the callback executor. */
	private CompletionStage<CommandReport> ask(Supplier<CompletionStage<CommandReport>> handling) {
		CompletableFuture<CommandReport> result = new CompletableFuture<>();
		boolean accepted = this.campaign.context.later(() -> handling.get()
			.thenAccept((report) -> this.campaign.context.complete(() -> result.complete(report))));
		if (!accepted) {
			result.complete(CommandReport.of(CommandResult.NOT_CAMPAIGNING));
		}
		return result.minimalCompletionStage();
	}

	private CompletionStage<CommandReport> handle(LeadershipCommand command) {
		if (command instanceof LeadershipCommand.Pause pause) {
			return LeadershipCommandHandler.report(this.campaign.pause(pause.reason()));
		}
		return (command instanceof LeadershipCommand.Resume resume)
				? LeadershipCommandHandler.report(this.campaign.resume(resume.reason()))
				: this.commands.handle(command);
	}

	/** Notes the candidates that the board lists for this role. */
	void listed(List<CandidateBoard.Entry> candidates) {
		if (!this.campaign.ended) {
			this.campaign.candidates.listed(candidates);
			this.campaign.preemption.check();
		}
	}

	/**
	 * Handles a message about this role, which another instance or this instance has
	 * sent.
	 */
	void receive(RoleMessage message) {
		if (!this.campaign.ended) {
			this.messages.handle(message);
		}
	}

	/**
	 * Returns the gate of this instance's current term, or {@code null} if it has no
	 * term.
	 */
	@Nullable LeaderGate gate() {
		TermLifecycle current = this.campaign.term;
		return (current != null) ? current.gate() : null;
	}

	/** Returns the id of the last known leader, or {@code null} if none is known. */
	@Nullable String leaderId() {
		return (this.campaign.term != null) ? this.campaign.context.self()
				: this.campaign.leaders.leader().map(Leader::instanceId).orElse(null);
	}

	boolean hasCandidate(String instanceId) {
		return this.campaign.candidates.include(instanceId);
	}

	/**
	 * Returns whether the role has a known leader that is not giving it up. A role for
	 * which this instance does not campaign counts as settled.
	 */
	boolean isSettled() {
		TermLifecycle current = this.campaign.term;
		return !this.campaign.started || ((current != null) ? !current.isEnding()
				: this.campaign.leaders.leader().filter((leader) -> !leader.stale()).isPresent());
	}

	@Override
	public String toString() {
		return "Leadership[" + role() + "]";
	}

}
