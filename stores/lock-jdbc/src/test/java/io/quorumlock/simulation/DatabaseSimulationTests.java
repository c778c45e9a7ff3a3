package io.quorumlock.simulation;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.stream.IntStream;

import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.LeaseTables;
import io.quorumlock.jdbc.store.NameChange;
import io.quorumlock.jdbc.store.NameRow;
import io.quorumlock.jdbc.store.StoreMutants;
import io.quorumlock.node.Incarnation;
import io.quorumlock.node.NodeDecision;
import io.quorumlock.node.NodeMutants;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.SessionRecord;
import io.quorumlock.quorum.engine.Production;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * The production classes on nodes that are databases, with the statements of several
 * instances in any order. {@code -Dhistories} sets the number of histories,
 * {@code -Dseed} the first one.
 */
@OpenEnded
@Tag("gate")
class DatabaseSimulationTests {

	/** The default number of histories, in which each kind of trouble occurs. */
	private static final long SAMPLE = 12;

	/** With all their round trips, they take much longer than those on other nodes. */
	private static final long HISTORIES = Math.max(1, Long.getLong("histories", 25 * SAMPLE) / 25);

	private static final long FIRST_SEED = Cases.seed();

	@Test
	void historiesBreakNothing() {
		Simulation simulation = Simulation.run(new OnDatabases(null), FIRST_SEED, HISTORIES);
		assertThat(simulation.failures()).as(() -> SimulationTests.describe(simulation)).isEmpty();
		// Fewer histories are run only to repeat a failure
		if (HISTORIES >= SAMPLE) {
			SimulationTests.requireThatFaultsHadEffects(simulation);
		}
	}

	@Test
	void slowNodeCatchesUpWithAHolderThatHasSavedWithoutAPause() {
		Simulation simulation = Simulation.run(new OnDatabases(null), 1798403177350L, 1);
		assertThat(simulation.failures()).as(() -> SimulationTests.describe(simulation)).isEmpty();
	}

	@Test
	void renewalThatWaitsForItsRowEndsWithTheDataOfItsServer() {
		Simulation simulation = Simulation.run(new OnDatabases(null), 1798995248201L, 1);
		assertThat(simulation.failures()).as(() -> SimulationTests.describe(simulation)).isEmpty();
	}

	@ParameterizedTest
	@EnumSource
	@Tag("slow")
	@Tag("mutant")
	void mutantIsCaught(Mutant mutant) {
		SimulationTests.requireCaught(mutant.name(), new OnDatabases(mutant), mutant.likelySeed);
	}

	@Test
	@Tag("slow")
	void historiesWithLoggedValuesBreakNothing() {
		Simulation simulation = Simulation.run(new OnDatabases(null) {
			@Override
			public SimulatedNode node(int index, SimulatedClock clock) {
				return new LoggedDatabase(clock, null);
			}
		}, FIRST_SEED, Math.max(SAMPLE, HISTORIES / 4));
		assertThat(simulation.failures()).as(() -> SimulationTests.describe(simulation)).isEmpty();
	}

	@Test
	void confirmedValuesSurviveCrashes() {
		for (long seed = FIRST_SEED; seed < FIRST_SEED + Cases.count(100, 5000); seed++) {
			assertThatNoException().as("seed " + seed).isThrownBy(new ValueHistory(seed, null)::run);
		}
	}

	@ParameterizedTest
	@EnumSource
	@Tag("mutant")
	void mutantOfTheValuesIsCaught(LoggedDatabase.Mutant mutant) {
		assertThatExceptionOfType(Violation.class)
			.isThrownBy(() -> IntStream.range(0, 2000).forEach((seed) -> new ValueHistory(seed, mutant).run()));
	}

	/**
	 * The statements with one of their conditions left out, each with the seed of a
	 * history that has caught it.
	 */
	enum Mutant {

		/** A renewal needs no session that is alive. */
		RENEWAL_OF_ANY_SESSION(160),

		/** A renewal looks at the clock, waits for the row, and does not look again. */
		CLOCK_READ_BEFORE_A_WAIT(139),

		/** A name is taken from a session that may still be renewed. */
		NAME_TAKEN_FROM_THE_LIVING(160),

		/** A change needs no row that is as it was read. */
		VERSION_NOT_COMPARED(0),

		/** The same, but only in the statement that changes many names. */
		VERSIONS_NOT_COMPARED_IN_A_BATCH(0),

		/** All changes of a batch count as stored, although some rows were refused. */
		BATCH_TAKEN_FOR_STORED(0),

		/** The marker lies in one table, and others are emptied without it. */
		MARKER_IN_ONE_TABLE(2),

		/** The quarantine counts from the start of a server that has taken over. */
		OTHER_SERVER_TAKEN_FOR_A_RESTART(5);

		private final long likelySeed;

		Mutant(long likelySeed) {
			this.likelySeed = likelySeed;
		}

	}

	private static class OnDatabases extends Production {

		private final @Nullable Mutant mutant;

		OnDatabases(@Nullable Mutant mutant) {
			this.mutant = mutant;
		}

		/** Each operation takes several round trips. */
		@Override
		public @Nullable Duration longestNeglect(Plan plan) {
			Duration bound = plan.longestNeglect();
			return (bound != null) ? bound.multipliedBy(2) : null;
		}

		@Override
		public SimulatedNode node(int index, SimulatedClock clock) {
			NodeRules rules = (this.mutant == Mutant.MARKER_IN_ONE_TABLE) ? NodeMutants.MISSING_EMPTIED_TABLES
					: new NodeRules();
			Function<LeaseTables, LeaseStore> store = (this.mutant == Mutant.NAME_TAKEN_FROM_THE_LIVING)
					? StoreMutants::leavingTheDead : (tables) -> new LeaseStore(tables, rules);
			return (this.mutant != null) ? new MutantDatabase(clock, store, this.mutant)
					: new SimulatedDatabase(clock, store);
		}

	}

	private static final class MutantDatabase extends SimulatedDatabase {

		private final Mutant mutant;

		MutantDatabase(SimulatedClock clock, Function<LeaseTables, LeaseStore> store, Mutant mutant) {
			super(clock, store);
			this.mutant = mutant;
		}

		@Override
		public OptionalLong restartedInPlaceOf(Incarnation incarnation) {
			return (this.mutant == Mutant.OTHER_SERVER_TAKEN_FOR_A_RESTART) ? OptionalLong.of(restartedAt(nowMicros()))
					: super.restartedInPlaceOf(incarnation);
		}

		@Override
		public boolean mayChange(SessionId id, SessionRecord former) {
			return this.mutant == Mutant.RENEWAL_OF_ANY_SESSION || super.mayChange(id, former);
		}

		@Override
		public boolean change(SessionId id, SessionRecord former, SessionRecord next) throws SQLException {
			if (this.mutant == Mutant.RENEWAL_OF_ANY_SESSION || this.mutant == Mutant.CLOCK_READ_BEFORE_A_WAIT) {
				renew(id, next);
				return true;
			}
			return super.change(id, former, next);
		}

		@Override
		public boolean change(NameChange change, @Nullable Asker asker, List<NodeDecision.Message> messages)
				throws SQLException {
			return super.change((this.mutant == Mutant.VERSION_NOT_COMPARED) ? withPresentVersion(change) : change,
					asker, messages);
		}

		@Override
		public List<NameChange> changeAll(List<NameChange> changes, @Nullable Asker asker) throws SQLException {
			List<NameChange> stored = super.changeAll((this.mutant == Mutant.VERSIONS_NOT_COMPARED_IN_A_BATCH)
					? changes.stream().map(this::withPresentVersion).toList() : changes, asker);
			return (this.mutant == Mutant.BATCH_TAKEN_FOR_STORED) ? changes : stored;
		}

		private NameChange withPresentVersion(NameChange change) {
			NameRow seen = new NameRow(change.former().record(), read(change.name(), null).name().version());
			return new NameChange(change.name(), seen, change.next(), change.holder(), change.needsAsker());
		}

	}

}
