package io.quorumlock.election.campaign;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.election.Leader;
import io.quorumlock.election.term.TermLifecycle;
import io.quorumlock.quorum.command.CommandKind;
import io.quorumlock.quorum.command.Delivery;
import io.quorumlock.quorum.engine.Coordination;
import org.jspecify.annotations.Nullable;

/**
 * Sends and receives the commands with which an operator has a leader run one of its
 * jobs.
 * <p>
 * An earlier version ignores such a message, and so does a leader that accepts no runs.
 * The sender therefore proposes the run first, and sends the command only after the
 * leader has agreed. A refusal then means that the job does not run, however late a
 * message arrives. The mailbox needs no proposal, because the store knows what its
 * readers accept. Used on the engine's thread only.
 */
@SuppressWarnings("FutureReturnValueIgnored")
final class RunCommands {

	/** A proposal is repeated, because the subscription may not have been ready. */
	private static final Duration PROPOSAL_INTERVAL = Duration.ofMillis(500);

	private static final int PROPOSALS = 6;

	/** How many commands are remembered. A message arrives once from each node. */
	private static final int REMEMBERED = 1000;

	private final Coordination engine;

	private final RoleChannel channel;

	/** The proposals that wait for an answer, by their ids. */
	private final Map<String, CompletableFuture<Boolean>> proposals = new HashMap<>();

	/** The ids of the latest commands that were carried out, the oldest first. */
	private final Set<String> carriedOut = new LinkedHashSet<>();

	private @Nullable LeaderJobs jobs;

	RunCommands(Coordination engine, RoleChannel channel) {
		this.engine = engine;
		this.channel = channel;
	}

	void accept(LeaderJobs accepted) {
		this.jobs = accepted;
		this.channel.accept(CommandKind.RUN);
	}

	CompletionStage<Delivery> send(String role, Leader leader, String job) {
		RoleMessage.RunRequested request = new RoleMessage.RunRequested(role, leader.term(), this.engine.entropy().id(),
				job);
		return this.channel.send(leader.instanceId(), request, () -> {
			CompletableFuture<Boolean> agreement = new CompletableFuture<>();
			this.proposals.put(request.id(), agreement);
			this.channel.listen();
			propose(request, PROPOSALS);
			return agreement.thenCompose((hasAgreed) -> hasAgreed ? this.channel.publish(request)
					: CompletableFuture.completedStage(Delivery.UNREACHABLE));
		});
	}

	private void propose(RoleMessage.RunRequested request, int remaining) {
		if (remaining == 0) {
			answered(request.id(), false);
		}
		else if (this.proposals.containsKey(request.id())) {
			String polling = this.channel.polls() ? this.engine.settings().instanceId() : null;
			this.channel.post(new RoleMessage.RunProposed(polling, request));
			// Looks for the answer to the previous proposal
			this.channel.board.refresh();
			this.engine.thread().schedule(PROPOSAL_INTERVAL.toNanos(), () -> propose(request, remaining - 1));
		}
	}

	private void answered(String id, boolean hasAgreed) {
		CompletableFuture<Boolean> agreement = this.proposals.remove(id);
		if (agreement != null) {
			agreement.complete(hasAgreed);
		}
	}

	/**
	 * Handles a message if it concerns a run.
	 * @param term the term that this instance leads in the message's role, if any
	 */
	void receive(RoleMessage message, @Nullable TermLifecycle term) {
		LeaderJobs accepted = this.jobs;
		if (message instanceof RoleMessage.RunAgreed agreed) {
			answered(agreed.id(), true);
		}
		if (accepted == null || term == null || term.isEnding()) {
			return;
		}
		if (message instanceof RoleMessage.RunProposed proposed && proposed.request().term() == term.gate().number()
				&& accepted.has(message.role(), proposed.request().job())) {
			this.channel.answer(proposed.polling(), new RoleMessage.RunAgreed(message.role(), proposed.request().id()));
		}
		else if (message instanceof RoleMessage.RunRequested request && request.term() == term.gate().number()
				&& isNew(request.id())) {
			this.engine.thread().callBack(() -> accepted.run(request.role(), request.job()));
		}
	}

	private boolean isNew(String id) {
		boolean isNew = this.carriedOut.add(id);
		if (this.carriedOut.size() > REMEMBERED) {
			this.carriedOut.remove(this.carriedOut.iterator().next());
		}
		return isNew;
	}

}
