package io.quorumlock.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;

import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.StatusTables;
import io.quorumlock.node.Answer;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.Operation.Report;
import io.quorumlock.node.Roll;
import io.quorumlock.node.RollEntry;
import io.quorumlock.node.RollRecord;
import io.quorumlock.node.RollRules;
import io.quorumlock.node.Seal;
import io.quorumlock.simulation.MutantSteps.Mutant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Races between the statements of beats that are too rare in whole histories. Each test
 * sets the scene, and runs the statements in many orders. No order may do harm, but some
 * order must do so if a rule is broken.
 */
class DatabaseRollRaceTests {

	private static final Duration GUARD = Duration.ofMinutes(1);

	private static final int ORDERS = 300;

	@Test
	void newcomerGetsNoRollDuringALift() {
		requireSafeUnless(Mutant.LIFTED_BEFORE_THE_ROLL_IS_STORED, (race) -> {
			Roll roll = race.quarantineAfterARollOfAnnAndBob();
			race.beat("ann", race.report("ann", roll));
			race.enter("bob", race.report("bob", roll));
			race.enter("cy", Report.NONE);
			race.run();
			return race.record().roll().equals(roll);
		});
	}

	@Test
	void twoCopiesOfAReportCountOnce() {
		requireSafeUnless(Mutant.ENTRY_IGNORED, (race) -> {
			Roll roll = race.quarantineAfterARollOfAnnAndBob();
			race.beat("bob", race.report("bob", roll));
			Report report = race.report("ann", roll);
			race.enter("ann", report);
			race.enter("ann", report);
			race.run();
			return race.record().takers() == 2;
		});
	}

	@Test
	void entryThatIsRenewedLateIsCountedOrGone() {
		requireSafeUnless(Mutant.COUNTED_WITHOUT_REMOVAL, (race) -> {
			race.rollOfAnnAndBob();
			race.beat("cy", Report.NONE);
			// Bob is so slow that his entry needs a write, and expires before that write
			race.enter("bob", Report.NONE);
			race.step();
			race.pass(Duration.ofSeconds(5));
			race.step();
			race.pass(GUARD);
			race.enter("cy", Report.NONE);
			race.run();
			return race.record().state() != RollRecord.State.CURRENT
					|| race.record().roll().members() >= race.database.attendance().entries();
		});
	}

	@Test
	void waitForVersion04CountsFromWhenTheEntryIsVisible() {
		requireSafeUnless(Mutant.ENTRY_DATED_BY_THE_READ, (race) -> {
			SimulatedDatabase database = race.database;
			database.seal(Seal.FORMERLY_SEALED);
			database.roll.formerEntry = new RollEntry(database.incarnation().startedAt(), 0, 0, Long.MAX_VALUE);
			AtomicLong unseenAt = new AtomicLong(database.nowMillis());
			race.enter("ann", Report.NONE);
			race.due.add(() -> {
				race.pass(RollRules.ROLL_TIME);
				if (database.entry("ann") == null) {
					unseenAt.set(database.nowMillis());
				}
			});
			race.run();
			return race.record().roll().members() == 0
					|| database.nowMillis() - unseenAt.get() >= RollRules.ROLL_TIME.toMillis();
		});
	}

	private static void requireSafeUnless(Mutant mutant, Predicate<Race> isSafe) {
		assertThat(LongStream.range(0, ORDERS).filter((seed) -> !isSafe.test(new Race(seed, null))))
			.as("the orders that do harm")
			.isEmpty();
		assertThat(LongStream.range(0, ORDERS).anyMatch((seed) -> !isSafe.test(new Race(seed, mutant))))
			.as("whether an order catches %s", mutant)
			.isTrue();
	}

	/** A database that votes, and the steps that are due on it. */
	private static final class Race {

		private final World world;

		private final SimulatedDatabase database;

		private final SplittableRandom random;

		private final List<Runnable> due = new ArrayList<>();

		Race(long seed, @Nullable Mutant mutant) {
			this.world = new World(seed);
			this.random = new SplittableRandom(seed);
			this.database = new SimulatedDatabase(new SimulatedClock(this.world, 1, 0),
					(tables) -> new LeaseStore(tables, new NodeRules())) {

				@Override
				StatusTables status(StatementSteps steps) {
					return new MutantSteps(this, steps, mutant);
				}

			};
			this.database.calledBy(Participation.TAKES_PART);
			this.database.letVote();
		}

		Roll rollOfAnnAndBob() {
			beat("ann", Report.NONE);
			beat("bob", Report.NONE);
			Answer.Called called = beat("ann", Report.NONE);
			assertThat(called).returns(Answer.Offer.GOOD_ROLL, Answer.Called::offer).returns(2, Answer.Called::takers);
			return called.roll();
		}

		/** Returns the roll, once the quarantine is old enough for a lift. */
		Roll quarantineAfterARollOfAnnAndBob() {
			Roll roll = rollOfAnnAndBob();
			pass(Duration.ofSeconds(1));
			this.database.restart();
			assertThat(beat("ann", Report.NONE).status().voting()).isFalse();
			pass(RollRules.SHORT_TIME);
			return roll;
		}

		Report report(String id, Roll roll) {
			return new Report(roll, beat(id, Report.NONE).enteredAt());
		}

		RollRecord record() {
			return this.database.roll();
		}

		/** Runs a beat to its end. */
		Answer.Called beat(String id, Report report) {
			AtomicReference<Answer> answer = new AtomicReference<>();
			enter(id, report, answer::set);
			run();
			return (Answer.Called) answer.get();
		}

		/** Lets a beat take part in the next {@link #run()}. */
		void enter(String id, Report report) {
			enter(id, report, (answer) -> assertThat(answer).isInstanceOf(Answer.Called.class));
		}

		private void enter(String id, Report report, Consumer<Answer> answered) {
			Operation beat = new Operation.Beat(new Operation.QueryStatus(GUARD.toMillis()), id, Operation.Intent.STAYS,
					0, report, 0);
			this.due.add(() -> this.database.run(List.of(beat), 1, this.due::add,
					(answers) -> answered.accept(answers.get(0))));
		}

		void pass(Duration time) {
			this.world.runFor(time.toNanos());
		}

		/** Runs all steps in a random order. */
		void run() {
			while (!this.due.isEmpty()) {
				step();
			}
		}

		/** Runs one step, often of the same beat as before. */
		void step() {
			int last = this.due.size() - 1;
			this.due.remove(this.random.nextBoolean() ? last : this.random.nextInt(last + 1)).run();
		}

	}

}
