package io.quorumlock.quorum.rollcall;

import io.quorumlock.node.MembershipRules;
import io.quorumlock.simulation.Plan;

/** A node's rules of production, with times that suit leases of three seconds. */
public class QuickNodeRules extends MembershipRules {

	@Override
	protected long shortMillis() {
		return new QuickRules().shortTime().toMillis();
	}

	@Override
	protected long listMillis() {
		return Plan.LEASE.toMillis();
	}

}
