package io.quorumlock.simulation;

import java.util.EnumSet;
import java.util.Set;
import java.util.SplittableRandom;

import io.quorumlock.node.MembershipRules;
import io.quorumlock.node.ProtocolFlag;
import io.quorumlock.node.StatusRules;
import io.quorumlock.quorum.engine.WithRollCall;
import io.quorumlock.quorum.rollcall.QuickNodeRules;

/**
 * The variant that runs a {@link RollCallHistory} for each seed. These histories have few
 * calls and many changes of the instances and nodes, so that a million of them can be
 * run.
 * <p>
 * These histories have only the faults that concern the roll call most. They also end
 * without the checks for what is left behind. {@link WithRollCall} runs the roll call
 * through a full {@link History}, with all faults and all checks.
 */
public class RollCallHistories extends WithRollCall {

	private static final Set<Fault> LOSSES = EnumSet.of(Fault.FLUSH, Fault.NODE_DATA_LOSS, Fault.NODE_CRASH,
			Fault.TAIL_LOST, Fault.OLDER_DATA, Fault.TABLE_EMPTIED);

	private static final Set<Fault> OTHERS = EnumSet.of(Fault.DELAY, Fault.RESET, Fault.CUT, Fault.ONE_WAY_CUT,
			Fault.PAUSE, Fault.KILL, Fault.CLOSE, Fault.DEAFNESS, Fault.DRIFT, Fault.NODE_STOP);

	@Override
	public Plan plan(long seed) {
		SplittableRandom random = new SplittableRandom(seed * 31 + 11);
		Set<Fault> faults = EnumSet.of(random.nextBoolean() ? Fault.TAIL_LOST : Fault.NODE_DATA_LOSS);
		LOSSES.stream().filter((fault) -> random.nextInt(4) == 0).forEach(faults::add);
		OTHERS.stream().filter((fault) -> random.nextBoolean()).forEach(faults::add);
		if (random.nextInt(10) == 0) {
			faults.add(Fault.CLIENT_STEP);
		}
		if (random.nextInt(10) == 0) {
			faults.addAll(EnumSet.of(Fault.SHORT_GUARDS, Fault.NODE_CRASH));
		}
		if (Math.floorMod(seed, 11) == 3) {
			faults.add(Fault.SKEW);
		}
		return new Plan(seed, (random.nextInt(8) == 0) ? 3 : 1, random.nextInt(2, 5), random.nextInt(1, 4), false,
				faults, 12);
	}

	@Override
	public History.Result run(Plan plan, Trace trace) {
		return new RollCallHistory(plan, this, trace).run();
	}

	@Override
	public Participation participation(Plan plan, SplittableRandom random) {
		return (version04(plan) == Version04.HOLDS_LOCKS && random.nextInt(3) == 0) ? Participation.VERSION_0_4
				: super.participation(plan, random);
	}

	/** Returns what instances of version 0.4 do in a history. */
	protected Version04 version04(Plan plan) {
		long kind = Math.floorMod(plan.seed(), 16);
		return (kind == 2 || kind == 5) ? Version04.EARLY_ENDS
				: (kind == 9 || kind == 10) ? Version04.HOLDS_LOCKS : Version04.ABSENT;
	}

	@Override
	protected StatusRules statusRules() {
		return new FlaggingEagerly(new QuickNodeRules());
	}

	/** The two ways in which version 0.4 could break the present roll call. */
	public enum Version04 {

		ABSENT, HOLDS_LOCKS, EARLY_ENDS

	}

	/**
	 * A node that waits only a moment before it is flagged, and that is now and then
	 * flagged although an older instance has a session, as in a race on a database.
	 * Waiting for a day spares quarantines, but safety must not depend on it.
	 */
	public static class FlaggingEagerly extends StatusRules {

		private final MembershipRules membershipRules;

		private int refusals;

		public FlaggingEagerly(MembershipRules membershipRules) {
			this.membershipRules = membershipRules;
		}

		@Override
		public MembershipRules membershipRules() {
			return this.membershipRules;
		}

		@Override
		protected long unflaggedMillis() {
			return 500;
		}

		@Override
		protected boolean mayFlag(ProtocolFlag protocolFlag, boolean isDue, boolean hasOthers) {
			return super.mayFlag(protocolFlag, isDue, hasOthers)
					|| (protocolFlag == ProtocolFlag.NONE && ++this.refusals % 24 == 0);
		}

	}

}
