package io.quorumlock.election.campaign;

import java.util.Collection;

/** Counts how many of the known roles each instance leads. */
record LeaderCounts(Collection<CampaignLeadership> campaigns) {

	int ledBy(String instanceId) {
		return (int) this.campaigns.stream().filter((each) -> instanceId.equals(each.leaderId())).count();
	}

	/**
	 * Whether each role that this instance campaigns for has a leader and none is about
	 * to move, so that the counts can be relied on.
	 */
	boolean areSettled() {
		return this.campaigns.stream().allMatch(CampaignLeadership::isSettled);
	}

}
