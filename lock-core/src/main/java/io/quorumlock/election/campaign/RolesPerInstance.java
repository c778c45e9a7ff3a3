package io.quorumlock.election.campaign;

import java.util.Collection;

/** Counts how many of the known roles each instance leads. */
record RolesPerInstance(Collection<CampaignLeadership> campaigns) {

	int ledBy(String instanceId) {
		return (int) this.campaigns.stream().filter((each) -> instanceId.equals(each.leaderId())).count();
	}

	/**
	 * Returns how many of the roles that a leader has could go to a certain candidate,
	 * because that candidate campaigns for them too.
	 */
	int contested(String leaderId, String candidateId) {
		return (int) this.campaigns.stream()
			.filter((each) -> leaderId.equals(each.leaderId()) && each.hasCandidate(candidateId))
			.count();
	}

	/**
	 * Returns whether the counts are reliable. They are if each role for which this
	 * instance campaigns has a leader, and no role is about to move.
	 */
	boolean areSettled() {
		return this.campaigns.stream().allMatch(CampaignLeadership::isSettled);
	}

}
