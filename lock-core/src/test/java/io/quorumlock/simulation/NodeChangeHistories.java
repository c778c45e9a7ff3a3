package io.quorumlock.simulation;

import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;

import io.quorumlock.quorum.engine.Production;

/** The variant that runs a {@link NodeChangeHistory} for each seed. */
public class NodeChangeHistories extends Production {

	@Override
	public Plan plan(long seed) {
		SplittableRandom random = new SplittableRandom(seed * 31 + 17);
		Set<Fault> faults = EnumSet.of(Fault.DELAY, Fault.RESET, Fault.CUT, Fault.PAUSE, Fault.KILL, Fault.NODE_STOP);
		boolean isCalm = random.nextInt(4) == 0;
		faults.removeIf((fault) -> isCalm || random.nextBoolean());
		return new Plan(seed, 1 + 2 * random.nextInt(3), random.nextInt(1, 4), CheckpointLoad.NAMES, false, faults, 6);
	}

	@Override
	public SimulatedRedisNode node(int index, SimulatedClock clock) {
		return new SimulatedRedisNode(clock);
	}

	@Override
	public History.Result run(Plan plan, Trace trace) {
		return new NodeChangeHistory(plan, this, trace).run();
	}

}
