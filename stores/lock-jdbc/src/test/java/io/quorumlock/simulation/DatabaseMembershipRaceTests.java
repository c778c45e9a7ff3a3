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
import io.quorumlock.jdbc.store.NodeStatusTables;
import io.quorumlock.node.Answer;
import io.quorumlock.node.MembershipEntry;
import io.quorumlock.node.MembershipRules;
import io.quorumlock.node.MembershipView;
import io.quorumlock.node.MembershipViewRecord;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.node.Operation.Report;
import io.quorumlock.node.ProtocolFlag;
import io.quorumlock.simulation.MutantSteps.Mutant;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Races between the statements of heartbeats that are too rare in whole histories. Each
 * test sets the scene, and runs the statements in many orders. No order may do harm, but
 * some order must do so if a rule is broken.
 */
class DatabaseMembershipRaceTests {

	private static final Duration GUARD = Duration.ofMinutes(1);

	private static final int ORDERS = 300;

	@Test
	void newcomerGetsNoViewDuringAnEarlyEnd() {
		requireSafeUnless(Mutant.ENDED_EARLY_BEFORE_THE_VIEW_IS_STORED, (race) -> {
			MembershipView view = race.quarantineAfterAViewOfAnnAndBob();
			race.heartbeat("ann", race.report("ann", view));
			race.enter("bob", race.report("bob", view));
			race.enter("cy", Report.NONE);
			race.run();
			return race.record().view().equals(view);
		});
	}

	@Test
	void twoCopiesOfAReportCountOnce() {
		requireSafeUnless(Mutant.ENTRY_IGNORED, (race) -> {
			MembershipView view = race.quarantineAfterAViewOfAnnAndBob();
			race.heartbeat("bob", race.report("bob", view));
			Report report = race.report("ann", view);
			race.enter("ann", report);
			race.enter("ann", report);
			race.run();
			return race.record().takers() == 2;
		});
	}

	@Test
	void entryThatIsRenewedLateIsCountedOrGone() {
		requireSafeUnless(Mutant.COUNTED_WITHOUT_REMOVAL, (race) -> {
			race.viewOfAnnAndBob();
			race.heartbeat("cy", Report.NONE);
			// Bob is so slow that his entry needs a write, and expires before that write
			race.enter("bob", Report.NONE);
			race.step();
			race.pass(Duration.ofSeconds(5));
			race.step();
			race.pass(GUARD);
			race.enter("cy", Report.NONE);
			race.run();
			return race.record().state() != MembershipViewRecord.State.CURRENT
					|| race.record().view().members() >= race.database.attendance().entries();
		});
	}

	@Test
	void waitForVersion04CountsFromWhenTheEntryIsVisible() {
		requireSafeUnless(Mutant.ENTRY_DATED_BY_THE_READ, (race) -> {
			SimulatedDatabase database = race.database;
			database.flag(ProtocolFlag.LEGACY_SET);
			database.view.formerEntry = new MembershipEntry(database.incarnation().startedAt(), 0, 0, Long.MAX_VALUE);
			AtomicLong unseenAt = new AtomicLong(database.nowMillis());
			race.enter("ann", Report.NONE);
			race.due.add(() -> {
				race.pass(MembershipRules.VIEW_TIME);
				if (database.entry("ann") == null) {
					unseenAt.set(database.nowMillis());
				}
			});
			race.run();
			return race.record().view().members() == 0
					|| database.nowMillis() - unseenAt.get() >= MembershipRules.VIEW_TIME.toMillis();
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
				NodeStatusTables status(StatementSteps steps) {
					return new MutantSteps(this, steps, mutant);
				}

			};
			this.database.calledBy(Participation.TAKES_PART);
			this.database.letVote();
		}

		MembershipView viewOfAnnAndBob() {
			heartbeat("ann", Report.NONE);
			heartbeat("bob", Report.NONE);
			Answer.RollCallStatus rollCallStatus = heartbeat("ann", Report.NONE);
			assertThat(rollCallStatus).returns(Answer.Offer.GOOD_VIEW, Answer.RollCallStatus::offer)
				.returns(2, Answer.RollCallStatus::takers);
			return rollCallStatus.view();
		}

		/** Returns the view, once the quarantine is old enough for an early end. */
		MembershipView quarantineAfterAViewOfAnnAndBob() {
			MembershipView view = viewOfAnnAndBob();
			pass(Duration.ofSeconds(1));
			this.database.restart();
			assertThat(heartbeat("ann", Report.NONE).status().voting()).isFalse();
			pass(MembershipRules.SHORT_TIME);
			return view;
		}

		Report report(String id, MembershipView view) {
			return new Report(view, heartbeat(id, Report.NONE).enteredAt());
		}

		MembershipViewRecord record() {
			return this.database.view();
		}

		/** Runs a heartbeat to its end. */
		Answer.RollCallStatus heartbeat(String id, Report report) {
			AtomicReference<Answer> answer = new AtomicReference<>();
			enter(id, report, answer::set);
			run();
			return (Answer.RollCallStatus) answer.get();
		}

		/** Lets a heartbeat take part in the next {@link #run()}. */
		void enter(String id, Report report) {
			enter(id, report, (answer) -> assertThat(answer).isInstanceOf(Answer.RollCallStatus.class));
		}

		private void enter(String id, Report report, Consumer<Answer> answered) {
			Operation heartbeat = new Operation.Heartbeat(new Operation.QueryStatus(GUARD.toMillis()), id,
					Operation.Intent.STAYS, 0, report, 0);
			this.due.add(() -> this.database.run(List.of(heartbeat), 1, this.due::add,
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

		/** Runs one step, often of the same heartbeat as before. */
		void step() {
			int last = this.due.size() - 1;
			this.due.remove(this.random.nextBoolean() ? last : this.random.nextInt(last + 1)).run();
		}

	}

}
