package io.quorumlock.election.campaign;

import java.util.function.BooleanSupplier;

/** Handles the messages of instances about a role. Used on the engine's thread only. */
final class RoleMessageHandler {

	private final String self;

	private final LeaderWatch leaders;

	private final Candidates candidates;

	private final RoleAcquirer acquirer;

	private final PreemptionCheck preemption;

	private final CommandHandler commands;

	private final BooleanSupplier follower;

	/** The last term that an instance claimed to lead. */
	private long claimed;

	RoleMessageHandler(String self, LeaderWatch leaders, Candidates candidates, RoleAcquirer acquirer,
			PreemptionCheck preemption, CommandHandler commands, BooleanSupplier follower) {
		this.self = self;
		this.leaders = leaders;
		this.candidates = candidates;
		this.acquirer = acquirer;
		this.preemption = preemption;
		this.commands = commands;
		this.follower = follower;
	}

	void handle(RoleMessage message) {
		if (message instanceof RoleMessage.Leads leads) {
			leads(leads.term());
		}
		else if (message instanceof RoleMessage.SteppedDown leaves) {
			left(leaves.term());
		}
		else if (message instanceof RoleMessage.Vacant vacant) {
			if (left(vacant.term())) {
				this.acquirer.tryNow(true);
			}
		}
		else if (message instanceof RoleMessage.HandedOver yields) {
			if (left(yields.term()) && yields.to().equals(this.self)) {
				this.acquirer.tryNow(false);
			}
		}
		else if (message instanceof RoleMessage.CandidateAnnounced stands) {
			this.candidates.announced(stands.candidate(), stands.asks());
			this.preemption.check();
		}
		else if (message instanceof RoleMessage.Withdraws withdraws) {
			this.candidates.withdrew(withdraws.instanceId());
		}
		else if (message instanceof RoleMessage.StepDownRequested end) {
			this.commands.handle(end);
		}
	}

	/**
	 * Asks the nodes whether that is true, but only once: the message arrives from each
	 * node, perhaps after the term is over.
	 */
	private void leads(long term) {
		if (term != this.claimed && this.follower.getAsBoolean() && this.leaders.isNewer(term)) {
			this.claimed = term;
			this.acquirer.cancel("");
			this.acquirer.queryLeader();
		}
	}

	private boolean left(long term) {
		return this.follower.getAsBoolean() && this.leaders.left(term, true);
	}

}
