package io.quorumlock.simulation;

import java.util.SplittableRandom;

import io.quorumlock.quorum.engine.WithRollCall;
import io.quorumlock.quorum.readwrite.CrowdedReaderSlots;
import io.quorumlock.quorum.readwrite.ReadWriteRules;

/**
 * The variant whose histories have readers and writers besides the other users. Three
 * quarters of them have all faults, half of these with the roll call. In the remaining
 * quarter the network works, so that nobody may starve or lose a lease.
 */
public class ReadWriteHistories extends WithRollCall {

	private static boolean isCalm(long seed) {
		return Math.floorMod(seed, 4) == 2;
	}

	@Override
	public Plan plan(long seed) {
		Plan plan = super.plan(seed);
		if (!isCalm(seed)) {
			return plan;
		}
		Fault other = new Fault[] { Fault.DRIFT, Fault.SKEW, Fault.DEAFNESS }[Math.floorMod(seed / 24, 3)];
		return plan.focused(plan.nodes(), 1, Fault.DRIFT, other);
	}

	@Override
	public ReadWriteLoad readWriteLoad(Plan plan) {
		if (isCalm(plan.seed())) {
			return ReadWriteLoad.values()[1 + Math.floorMod(plan.seed() / 4, ReadWriteLoad.values().length - 1)];
		}
		return (plan.seed() % 5 == 1) ? ReadWriteLoad.BESIDE_A_PLAIN_HOLDER : ReadWriteLoad.MIXED;
	}

	@Override
	public Participation participation(Plan plan, SplittableRandom random) {
		return hasRollCall(plan) ? super.participation(plan, random) : Participation.SWITCHED_OFF;
	}

	@Override
	protected ReadWriteRules readWriteRules() {
		return new CrowdedReaderSlots();
	}

	private static boolean hasRollCall(Plan plan) {
		return Math.floorMod(plan.seed(), 8) < 4;
	}

}
