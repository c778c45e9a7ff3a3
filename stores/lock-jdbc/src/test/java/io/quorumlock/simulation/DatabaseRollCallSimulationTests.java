package io.quorumlock.simulation;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;

import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.StatusChange;
import io.quorumlock.jdbc.store.StatusTables;
import io.quorumlock.jdbc.store.StoredStatus;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.RollEntry;
import io.quorumlock.node.StatusRules;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The roll call and the falling guard on nodes that are databases, with the statements of
 * several instances in any order. {@code -Droll-calls} sets the number of histories, of
 * which a fifth run here, and {@code -Dseed} the first one.
 */
@OpenEnded
class DatabaseRollCallSimulationTests {

	private static final long SAMPLE = 20;

	private static final long HISTORIES = Math.max(1, Long.getLong("roll-calls", 5 * SAMPLE) / 5);

	@Test
	void historiesBreakNothing() {
		Simulation simulation = Simulation.run(new OnDatabases(null), Cases.seed(), HISTORIES);
		assertThat(simulation.failures())
			.as(() -> SimulationTests.describe(simulation).replace("-Dhistories=", "-Droll-calls="))
			.isEmpty();
		// Fewer histories are run only to repeat a failure
		if (HISTORIES >= SAMPLE) {
			assertThat(simulation.lifts()).as("lifts").isPositive();
		}
	}

	@ParameterizedTest
	@EnumSource
	@Tag("slow")
	@Tag("mutant")
	void mutantIsCaught(Mutant mutant) {
		SimulationTests.requireCaught(mutant.name(), new OnDatabases(mutant), mutant.likelySeed);
	}

	/**
	 * The statements in a wrong order, each with the seed of a history that has caught
	 * it.
	 */
	enum Mutant {

		/** A beat reads the other entries before its own entry is visible. */
		ENTRIES_READ_BEFORE_THE_ENTRY_IS_WRITTEN(63),

		/** The time that survives crashes falls in a statement of its own. */
		GUARD_FALLS_IN_TWO_STEPS(14);

		private final long likelySeed;

		Mutant(long likelySeed) {
			this.likelySeed = likelySeed;
		}

	}

	static final class OnDatabases extends RollCallHistories {

		private final @Nullable Mutant mutant;

		OnDatabases(@Nullable Mutant mutant) {
			this.mutant = mutant;
		}

		/**
		 * Adds two kinds of histories whose events are otherwise rare. In one, instances
		 * only come, go and are delayed, so that two newcomers meet between the
		 * statements of their first beats. In the other, instances with different guards
		 * replace each other, so that the guard falls.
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
		 * race between a seal and an older session needs no imitation here.
		 */
		@Override
		protected StatusRules statusRules() {
			return new StatusRules() {

				@Override
				protected long unsealedMillis() {
					return 0;
				}

			};
		}

		@Override
		public SimulatedNode node(int index, SimulatedClock clock) {
			NodeRules rules = rules(index);
			return new SimulatedDatabase(clock, (tables) -> new LeaseStore(tables, rules)) {

				@Override
				StatusTables status(StatementSteps steps) {
					return new MutantSteps(this, steps, OnDatabases.this.mutant);
				}

			};
		}

	}

	private static final class MutantSteps extends StatusSteps {

		private final @Nullable Mutant mutant;

		MutantSteps(SimulatedDatabase database, StatementSteps steps, @Nullable Mutant mutant) {
			super(database, steps);
			this.mutant = mutant;
		}

		@Override
		public StoredStatus beat(Operation.Beat beat) throws SQLException {
			if (this.mutant != Mutant.ENTRIES_READ_BEFORE_THE_ENTRY_IS_WRITTEN) {
				return super.beat(beat);
			}
			StoredStatus read = this.steps.step(this::readEntries);
			RollEntry own = this.steps.step(() -> writeEntry(beat));
			List<RollEntry> entries = new ArrayList<>(read.entries());
			entries.removeIf((entry) -> entry.id().equals(beat.id()));
			if (own != null) {
				entries.add(own);
			}
			return new StoredStatus(read.state(), read.row(), entries, read.hasStrangers());
		}

		@Override
		public boolean change(StatusChange change) throws SQLException {
			if (this.mutant == Mutant.GUARD_FALLS_IN_TWO_STEPS && change.isFall()) {
				this.steps.step(() -> {
					lowerLongestLease(change);
					return null;
				});
			}
			return super.change(change);
		}

	}

}
