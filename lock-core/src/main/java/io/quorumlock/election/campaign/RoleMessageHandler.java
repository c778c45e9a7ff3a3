package io.quorumlock.election.campaign;

/** Handles the messages of instances about a role. Used on the engine's thread only. */
final class RoleMessageHandler {

	private final Campaign campaign;

	private final CommandHandler commands;

	/** The last term that an instance claimed to lead. */
	private long claimed;

	RoleMessageHandler(Campaign campaign, CommandHandler commands) {
		this.campaign = campaign;
		this.commands = commands;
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
				this.campaign.acquirer.tryNow(true);
			}
		}
		else if (message instanceof RoleMessage.HandedOver yields) {
			if (left(yields.term()) && yields.to().equals(this.campaign.context.self())) {
				this.campaign.acquirer.tryNow(false);
			}
		}
		else if (message instanceof RoleMessage.CandidateAnnounced stands) {
			this.campaign.candidates.announced(stands.candidate(), stands.asks());
			this.campaign.preemption.check();
		}
		else if (message instanceof RoleMessage.Withdraws withdraws) {
			this.campaign.candidates.withdrew(withdraws.instanceId());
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
		if (term != this.claimed && this.campaign.term == null && this.campaign.leaders.isNewer(term)) {
			this.claimed = term;
			this.campaign.acquirer.cancel("");
			this.campaign.acquirer.queryLeader();
		}
	}

	private boolean left(long term) {
		return this.campaign.term == null && this.campaign.leaders.left(term, true);
	}

}
