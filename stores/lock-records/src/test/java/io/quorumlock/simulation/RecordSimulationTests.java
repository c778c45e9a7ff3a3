package io.quorumlock.simulation;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.UnaryOperator;

import io.quorumlock.quorum.engine.Production;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The production classes on stores of records, with the requests of several instances in
 * any order. {@code -Drecord-histories} sets the number of histories, and {@code -Dseed}
 * the first one.
 */
@OpenEnded
@Tag("gate")
class RecordSimulationTests {

	/** The default number of histories, in which each kind of trouble occurs. */
	private static final long SAMPLE = 12;

	private static final long HISTORIES = Long.getLong("record-histories", SAMPLE);

	@Test
	void historiesBreakNothing() {
		Simulation simulation = Simulation.run(new OnRecords(UnaryOperator.identity(), UnaryOperator.identity()),
				Cases.seed(), HISTORIES);
		assertThat(simulation.failures()).as(() -> describe(simulation)).isEmpty();
		// Fewer histories are run only to repeat a failure
		if (HISTORIES >= SAMPLE) {
			SimulationTests.requireThatFaultsHadEffects(simulation);
		}
	}

	@Test
	@Tag("slow")
	void historiesBehindRoutersBreakNothing() {
		Simulation simulation = Simulation.run(
				new OnRecords((store) -> new BehindRouters(store, 0), BehindRouters::fit), Cases.seed(),
				Math.max(1, HISTORIES / 6));
		assertThat(simulation.failures()).as(() -> describe(simulation)).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	@Tag("slow")
	@Tag("mutant")
	void mutantIsCaught(RecordMutant mutant) {
		Variant broken = new OnRecords(mutant.mutation, mutant::focus);
		SimulationTests.requireCaught(mutant.name(), broken, mutant.likelySeed);
		assertThat(new Simulation(new OnRecords(UnaryOperator.identity(), mutant::focus)).run(mutant.likelySeed))
			.as("the same history with all rules")
			.isNull();
	}

	private static String describe(Simulation simulation) {
		return SimulationTests.describe(simulation).replace("-Dhistories=", "-Drecord-histories=");
	}

	static final class OnRecords extends Production {

		/** The faults that cannot happen to such a store, or that it cannot notice. */
		private static final Set<Fault> LEFT_OUT = EnumSet.of(Fault.DUPLICATION, Fault.NO_WRITES, Fault.EARLY_EXPIRY,
				Fault.TABLE_EMPTIED, Fault.NODE_CLOCK_CORRECTED);

		private final UnaryOperator<RecordStore> mutation;

		private final UnaryOperator<Plan> focus;

		private final boolean isLikeMongoDb;

		OnRecords(UnaryOperator<RecordStore> mutation, UnaryOperator<Plan> focus) {
			this(mutation, focus, false);
		}

		private OnRecords(UnaryOperator<RecordStore> mutation, UnaryOperator<Plan> focus, boolean isLikeMongoDb) {
			this.focus = focus;
			this.mutation = mutation;
			this.isLikeMongoDb = isLikeMongoDb;
		}

		/** Such a store is the only node, except while locks are moved to another one. */
		@Override
		public Plan plan(long seed) {
			Plan usual = Plan.of(seed);
			Set<Fault> faults = EnumSet.noneOf(Fault.class);
			faults.addAll(usual.faults());
			faults.removeAll(LEFT_OUT);
			if (faults.contains(Fault.TAIL_LOST) || faults.contains(Fault.OLDER_DATA)) {
				// A restored marker does not know the lease times of later instances
				faults.remove(Fault.SHORT_GUARDS);
			}
			return this.focus.apply(new Plan(seed, (seed % 9 == 8) ? 2 : 1, usual.clients(), usual.names(),
					usual.roles(), faults, usual.strikes()));
		}

		@Override
		public History.Result run(Plan plan, Trace trace) {
			return new History(plan, new OnRecords(this.mutation, this.focus, plan.seed() % 2 == 0), trace).run();
		}

		/** A released name may be granted to a waiter that has died. */
		@Override
		public @Nullable Duration longestNeglect(Plan plan) {
			return null;
		}

		@Override
		public SimulatedNode node(int index, SimulatedClock clock) {
			return new SimulatedRecords(clock, this.isLikeMongoDb ^ index > 0, this.mutation);
		}

	}

}
