package io.quorumlock.simulation;

import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;

import io.quorumlock.quorum.engine.Production;

/** The variant that runs a {@link MovingServerHistory} for each seed. */
public class MovingServerHistories extends Production {

	@Override
	public Plan plan(long seed) {
		SplittableRandom random = new SplittableRandom(seed * 31 + 29);
		Set<Fault> faults = EnumSet.of(Fault.DELAY, Fault.LOSS, Fault.RESET, Fault.CUT, Fault.PAUSE, Fault.KILL,
				Fault.CLOSE, Fault.NODE_CRASH, Fault.DEAFNESS);
		boolean isCalm = random.nextInt(6) == 0;
		faults.removeIf((fault) -> isCalm || random.nextInt((fault == Fault.DEAFNESS) ? 4 : 2) != 0);
		return new Plan(seed, (random.nextInt(5) == 0) ? 5 : 3, random.nextInt(2, 5), 3, false, faults, 3);
	}

	@Override
	public SimulatedRedisNode node(int index, SimulatedClock clock) {
		return new SimulatedRedisNode(clock);
	}

	@Override
	public History.Result run(Plan plan, Trace trace) {
		return new MovingServerHistory(plan, this, trace).run();
	}

}
