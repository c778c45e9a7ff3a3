package io.quorumlock.simulation;

import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** The variant that runs a {@link OneFaultHistory} for each seed. */
public class OneFaultHistories extends NodeChangeHistories {

	@Override
	public Plan plan(long seed) {
		SplittableRandom random = new SplittableRandom(seed * 31 + 19);
		Set<Fault> faults = EnumSet.of(Fault.NODE_STOP, Fault.CUT, Fault.FLUSH, Fault.NODE_CRASH, Fault.NODE_DATA_LOSS,
				Fault.OLDER_DATA);
		Stream.of(Fault.SKEW, Fault.DELAY, Fault.DEAFNESS).filter((fault) -> random.nextBoolean()).forEach(faults::add);
		// With many saved values, a node votes before it has got all of them
		int values = random.nextBoolean() ? 0 : 300;
		return new Plan(seed, (random.nextInt(3) == 0) ? 5 : 3, random.nextInt(2, 7), values, false, faults, 8);
	}

	@Override
	public History.Result run(Plan plan, Trace trace) {
		return plan.faults().isEmpty() ? new History.Result(0, 0, 0, 0, 0, Long.MAX_VALUE, 0)
				: new OneFaultHistory(plan, this, trace).run();
	}

}
