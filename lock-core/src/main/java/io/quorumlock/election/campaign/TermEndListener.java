package io.quorumlock.election.campaign;

import java.time.Duration;

import io.quorumlock.election.term.TermLifecycle;

/**
 * Tells the other instances that a term of this instance has ended, and lets the campaign
 * continue.
 */
record TermEndListener(Campaign campaign) implements TermLifecycle.Listener {

	@Override
	public void grantFailed() {
		this.campaign.backoff.recordFailure();
	}

	@Override
	public void expires(long number) {
		this.campaign.channel.post(new RoleMessage.SteppedDown(this.campaign.context.role(), number));
	}

	@Override
	public void reserved(long number, String successor) {
		this.campaign.channel.post(new RoleMessage.HandedOver(this.campaign.context.role(), number, successor));
	}

	@Override
	public void vacated(long number) {
		this.campaign.channel.post(new RoleMessage.Vacant(this.campaign.context.role(), number));
	}

	@Override
	public void ended(boolean planned) {
		this.campaign.termEnded(planned);
	}

	@Override
	public void revokedHandled(Duration cooldown, Duration reservation) {
		this.campaign.campaignAgain(cooldown, reservation);
	}

	@Override
	public void reservationEnded(long number, String successor) {
		if (this.campaign.leaders.lastTerm() == number) {
			this.campaign.candidates.withdrew(successor);
		}
	}

	@Override
	public boolean isFollower() {
		return this.campaign.term == null;
	}

}
