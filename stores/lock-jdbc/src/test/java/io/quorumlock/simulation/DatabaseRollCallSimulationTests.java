package io.quorumlock.simulation;

import java.util.EnumSet;

import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.NodeStatusTables;
import io.quorumlock.node.MembershipRules;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.StatusRules;
import io.quorumlock.quorum.rollcall.QuickNodeRules;
import io.quorumlock.simulation.MutantSteps.Mutant;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The roll call and the falling guard on nodes that are databases, with the statements of
 * several instances in any order. {@code -Droll-calls} sets the number of histories, of
 * which a fifth run here, and {@code -Dseed} the first one.
 * <p>
 * The statements of version 0.4 are left out, because this module no longer has them.
 * That version sets its flag and ends a quarantine in a single step here, and takes locks
 * like an instance whose roll call is switched off. For the same reason, all older
 * versions lengthen the quarantine here by the time that they took to break a flag. The
 * real ones do not, and the page on the guarantees names that condition.
 */
@OpenEnded
@Tag("gate")
class DatabaseRollCallSimulationTests {

	private static final long SAMPLE = 20;

	private static final long HISTORIES = Math.max(1, Long.getLong("roll-calls", 5 * SAMPLE) / 5);

	@Test
	void historiesBreakNothing() {
		Simulation simulation = Simulation.runUntil(new OnDatabases(null), Cases.seed(), HISTORIES,
				(sum) -> HISTORIES < SAMPLE || sum.earlyEnds() > 0);
		assertThat(simulation.failures())
			.as(() -> SimulationTests.describe(simulation).replace("-Dhistories=", "-Droll-calls="))
			.isEmpty();
		// Fewer histories are run only to repeat a failure
		if (HISTORIES >= SAMPLE) {
			assertThat(simulation.earlyEnds()).as("early ends").isPositive();
		}
	}

	@Test
	void quarantineOutlastsTheListsAfterAFlagWasBrokenSlowly() {
		assertThat(Simulation.run(new OnDatabases(null), 1_798_444_990_789L, 1).failures()).isEmpty();
	}

	@Test
	void lateRequestsOfALostConnectionLeaveTheLockTaken() {
		assertThat(Simulation.run(new OnDatabases(null), 1_799_565_548_973L, 1).failures()).isEmpty();
	}

	/**
	 * Each mutant has the seed of a history that has caught it. The others need races
	 * that are too rare here, and are left to {@link DatabaseMembershipRaceTests}.
	 */
	@ParameterizedTest
	@CsvSource({ "TURNOVER_IGNORED, 239", "STATE_IGNORED, 428", "TAKERS_OVERWRITTEN, 20",
			"GUARD_FALLS_IN_TWO_STEPS, 14" })
	@Tag("slow")
	@Tag("mutant")
	void mutantIsCaught(Mutant mutant, long likelySeed) {
		SimulationTests.requireCaught(mutant.name(), new OnDatabases(mutant), likelySeed);
	}

	static final class OnDatabases extends RollCallHistories {

		private final @Nullable Mutant mutant;

		OnDatabases(@Nullable Mutant mutant) {
			this.mutant = mutant;
		}

		/**
		 * Adds two kinds of histories whose events are otherwise rare. In one, instances
		 * only come, go and are delayed, so that two newcomers meet between the
		 * statements of their first heartbeats. In the other, instances with different
		 * guards replace each other, so that the guard falls.
		 */
		@Override
		public Plan plan(long seed) {
			if (seed % 4 == 3) {
				return new Plan(seed, 1, 2, 1, false, EnumSet.of(Fault.DELAY, Fault.CLOSE), 20);
			}
			if (seed % 4 == 2) {
				return new Plan(seed, 1, 2, 1, false,
						EnumSet.of(Fault.SHORT_GUARDS, Fault.KILL, Fault.CLOSE, Fault.NODE_CRASH, Fault.CUT), 30);
			}
			return super.plan(seed);
		}

		/**
		 * A batch is replayed for each statement, so the rules must keep no state. The
		 * race between a flag and an older session needs no imitation here.
		 */
		@Override
		protected StatusRules statusRules() {
			MembershipRules membershipRules = new QuickNodeRules();
			return new StatusRules() {

				@Override
				public MembershipRules membershipRules() {
					return membershipRules;
				}

				@Override
				protected long unflaggedMillis() {
					return 0;
				}

			};
		}

		@Override
		public SimulatedNode node(int index, SimulatedClock clock) {
			NodeRules rules = rules(index);
			return new SimulatedDatabase(clock, (tables) -> new LeaseStore(tables, rules)) {

				@Override
				NodeStatusTables status(StatementSteps steps) {
					return new MutantSteps(this, steps, OnDatabases.this.mutant);
				}

			};
		}

	}

}
