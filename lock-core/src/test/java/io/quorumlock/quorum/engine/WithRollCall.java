package io.quorumlock.quorum.engine;

import java.util.SplittableRandom;

import io.quorumlock.node.MembershipRules;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.StatusRules;
import io.quorumlock.quorum.rollcall.QuickNodeRules;
import io.quorumlock.quorum.rollcall.QuickRules;
import io.quorumlock.quorum.rollcall.RollCallRules;
import io.quorumlock.simulation.Participation;
import io.quorumlock.simulation.Plan;

/**
 * The classes of production with the roll call, whose times are shortened like the lease
 * time of the simulation. In a quarter of the histories, some instances do not take part.
 */
public class WithRollCall extends Production {

	@Override
	public Participation participation(Plan plan, SplittableRandom random) {
		if (plan.seed() % 4 != 1 || random.nextInt(3) > 0) {
			return Participation.TAKES_PART;
		}
		return random.nextBoolean() ? Participation.OLDER_VERSION : Participation.SWITCHED_OFF;
	}

	@Override
	public NodeRules rules(int index) {
		StatusRules status = statusRules();
		return new NodeRules() {

			@Override
			public StatusRules statusRules() {
				return status;
			}

		};
	}

	/** Returns the rules for one node as a whole. */
	protected StatusRules statusRules() {
		MembershipRules rules = new QuickNodeRules();
		return new StatusRules() {

			@Override
			public MembershipRules membershipRules() {
				return rules;
			}

		};
	}

	@Override
	protected RollCallRules rollCallRules() {
		return new QuickRules();
	}

}
