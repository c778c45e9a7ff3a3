package io.quorumlock.election.campaign;

import java.util.Collection;
import java.util.List;

import io.quorumlock.election.Candidate;

/** Counts how many of the known roles each instance leads. */
record RolesPerInstance(Collection<CampaignLeadership> campaigns) {

	int ledBy(String instanceId) {
		return (int) this.campaigns.stream().filter((each) -> instanceId.equals(each.leaderId())).count();
	}

	/**
	 * Returns how many of the roles that a leader has could go to each of some
	 * candidates, because all of those candidates campaign for them too.
	 */
	int contested(String leaderId, List<Candidate> candidates) {
		return (int) this.campaigns.stream()
			.filter((each) -> leaderId.equals(each.leaderId()))
			.filter((each) -> candidates.stream().map(Candidate::instanceId).allMatch(each::hasCandidate))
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
