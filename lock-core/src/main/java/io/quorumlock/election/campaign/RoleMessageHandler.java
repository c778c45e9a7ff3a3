package io.quorumlock.election.campaign;

/**
 * Applies each {@link RoleMessage} about a role to its campaign. Used on the engine's
 * thread only.
 */
final class RoleMessageHandler {

	private final Campaign campaign;

	private final LeadershipCommandHandler commands;

	/** The last term that another instance has claimed to lead. */
	private long claimed;

	RoleMessageHandler(Campaign campaign, LeadershipCommandHandler commands) {
		this.campaign = campaign;
		this.commands = commands;
	}

	void handle(RoleMessage message) {
		if (message instanceof RoleMessage.Leads leads) {
			leads(leads.term());
		}
		else if (message instanceof RoleMessage.SteppedDown steppedDown) {
			left(steppedDown.term());
		}
		else if (message instanceof RoleMessage.Vacant vacant) {
			if (left(vacant.term())) {
				this.campaign.acquirer.tryNow(true);
			}
		}
		else if (message instanceof RoleMessage.HandedOver handedOver) {
			if (left(handedOver.term()) && handedOver.to().equals(this.campaign.context.self())) {
				this.campaign.acquirer.tryNow(false);
			}
		}
		else if (message instanceof RoleMessage.CandidateAnnounced announced) {
			this.campaign.candidates.announced(announced.candidate(), announced.asks());
			this.campaign.preemption.check();
		}
		else if (message instanceof RoleMessage.Withdraws withdraws) {
			this.campaign.candidates.withdrew(withdraws.instanceId());
		}
		else if (message instanceof RoleMessage.Polls) {
			this.campaign.channel.board.otherPolls();
		}
		else if (message instanceof RoleMessage.StepDownRequested request) {
			this.commands.handle(request);
		}
	}

	/**
	 * Verifies a claim of leadership with the store. This happens only once for each
	 * term, because the message arrives through every node, possibly after the term has
	 * ended.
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
