package io.quorumlock.testing;

import java.time.Duration;
import java.util.List;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Answer.Offer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Operation;
import io.quorumlock.node.Operation.Intent;
import io.quorumlock.node.Operation.Report;
import io.quorumlock.node.Roll;
import io.quorumlock.node.RollRules;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.StatusRules;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a node does for the roll call. The connection of {@link #submit} takes part in it.
 */
public abstract class RollCallContract extends NodeContract {

	/** A guard that cannot be waited for, so that a vote proves a lift. */
	private static final long GUARD = 1_200_000;

	private static final SessionId DAN = new SessionId(SessionId.ON_ROLL + "dan0123456789abcdef");

	private static final SessionId EVE = new SessionId(SessionId.ON_ROLL + "eve0123456789abcdef");

	/** Runs a batch on a connection of this version on which the roll call is off. */
	protected abstract BatchResult submitWithoutRollCall(List<Operation> operations);

	@Test
	void loneInstanceNeverDelaysItsSuccessor() {
		beat("ann");
		Answer.Called alone = beat("ann");
		assertThat(alone).returns(Offer.ROLL, Answer.Called::offer).returns(1, Answer.Called::takers);
		assertThat(alone.roll().members()).isOne();
		assertThat(alone.status().guardMillis()).isEqualTo(GUARD);
		Answer.Called next = beat("bob");
		assertThat(next.offer()).isEqualTo(Offer.GOOD_ROLL);
		assertThat(next.roll().members()).isEqualTo(2);
		assertThat(next.roll().name()).isGreaterThan(alone.roll().name());
	}

	@Test
	void oneMemberAdmitsANewcomerByGivingUpTheRoll() {
		Roll roll = rollOfAnnAndBob();
		assertThat(beat("cy").offer()).isEqualTo(Offer.WAIT);
		assertThat(beat("ann")).returns(Offer.GIVE_UP, Answer.Called::offer).returns(roll, Answer.Called::roll);
		assertThat(beat("ann", Intent.STAYS, roll.name() - 1, Report.NONE).offer()).isEqualTo(Offer.GIVE_UP);
		assertThat(beat("cy").offer()).isEqualTo(Offer.WAIT);
		Roll next = beat("ann", Intent.STAYS, roll.name(), Report.NONE).roll();
		assertThat(next.members()).isEqualTo(3);
		assertThat(beat("cy")).returns(Offer.GOOD_ROLL, Answer.Called::offer)
			.returns(next, Answer.Called::roll)
			.returns(2, Answer.Called::takers);
	}

	@Test
	void onlyAMemberVoidsTheRollByLeaving() {
		rollOfAnnAndBob();
		beat("cy");
		beat("cy", Intent.LEAVES, 0, Report.NONE);
		assertThat(beat("di").offer()).isEqualTo(Offer.WAIT);
		assertThat(beat("bob", Intent.LEAVES, 0, Report.NONE).offer()).isEqualTo(Offer.NONE);
		assertThat(beat("di").roll().members()).isEqualTo(2);
	}

	@Test
	void instanceThatKeepsLocksStaysOnTheNextRoll() {
		rollOfAnnAndBob();
		beat("bob", Intent.KEEPS_LOCKS, 0, Report.NONE);
		assertThat(beat("cy")).returns(Offer.GOOD_ROLL, Answer.Called::offer)
			.returns(3, (called) -> called.roll().members());
	}

	@Test
	void entryThatHasExpiredIsLeftOutAndBeginsAgain() {
		beat("ann");
		Operation.Beat brief = new Operation.Beat(new Operation.QueryStatus(SHORT), "bob", Intent.STAYS, 0, Report.NONE,
				0);
		long enteredAt = ((Answer.Called) one(brief)).enteredAt();
		advance(Duration.ofMillis(SHORT + SHORT / 100 + 2));
		assertThat(beat("ann")).returns(Offer.ROLL, Answer.Called::offer)
			.returns(1, (called) -> called.roll().members());
		long again = beat("bob").enteredAt();
		assertThat(again).isGreaterThan(enteredAt);
		assertThat(beat("bob").enteredAt()).isEqualTo(again);
	}

	@Test
	void rollAndEntriesEndWithTheIncarnation() {
		rollOfAnnAndBob();
		long enteredAt = beat("ann").enteredAt();
		quarantine();
		Answer.Called called = beat("ann");
		assertThat(called).returns(Offer.NONE, Answer.Called::offer).returns(Roll.NONE, Answer.Called::roll);
		assertThat(called.enteredAt()).isNotEqualTo(enteredAt);
	}

	@Test
	void newNodeIsSealedByTheFirstBeatAndGoesOnGranting() {
		open(DAN);
		long incarnation = beat("ann").status().incarnation();
		Answer.Called roll = beat("ann");
		assertThat(roll.isComplete()).isTrue();
		assertThat(roll.unsealedMillis()).isZero();
		assertThat(acquire(DAN, 1, "n", roll.status().nodeMicros())).isEqualTo(new Answer.Granted());
		assertThat(one(new Operation.Renew(DAN, LONG))).isEqualTo(new Answer.Ok());
		assertThat(release(DAN, 1, "n")).isEqualTo(new Answer.Ok());
		assertThat(beat("ann")).returns(true, Answer.Called::isComplete)
			.returns(incarnation, (again) -> again.status().incarnation());
	}

	@Test
	void reportCountsOnceAndOnlyForItsRollAndItsIncarnation() {
		Roll roll = rollOfAnnAndBob();
		Report former = new Report(roll, beat("bob").enteredAt());
		quarantine();
		assertThat(report("ann", roll).takers()).isOne();
		assertThat(report("ann", roll).takers()).isOne();
		assertThat(beat("bob", Intent.STAYS, 0, former).takers()).isOne();
		assertThat(report("cy", new Roll(roll.name() - 1, 2)).takers()).isOne();
		Answer.Called all = report("bob", roll);
		assertThat(all.takers()).isEqualTo(2);
		assertThat(all.status().voting()).isEqualTo(all.calledForMillis() >= RollRules.SHORT_TIME.toMillis());
	}

	/** This is one test, because each lift has to wait for the short time. */
	@Test
	void liftKeepsTheFloorTheRegisteredLeasesAndTheRollButIsALossWithoutTheRollCall() {
		Roll roll = rollOfAnnAndBob();
		long incarnation = quarantine();
		open(DAN);
		open(EVE);
		assertThat(one(new Operation.Regrant(DAN, 1, "held", 5, 5))).isEqualTo(new Answer.Granted());
		advance(RollRules.SHORT_TIME.plusMillis(2));
		assertThat(report("ann", roll).status().voting()).isFalse();
		Answer.Called lifted = report("bob", roll);
		assertThat(lifted.status().voting()).isTrue();
		assertThat(lifted).returns(Offer.GIVE_UP, Answer.Called::offer).returns(true, Answer.Called::isComplete);
		assertThat(beat("cy").offer()).isEqualTo(Offer.WAIT);
		long floor = incarnation + GUARD * 1000;
		assertThat(acquire(EVE, 1, "held", floor + 1)).isInstanceOf(Answer.Taken.class);
		assertThat(acquire(EVE, 2, "free", floor)).isEqualTo(new Answer.Stale(floor));
		assertThat(acquire(EVE, 2, "free", floor + 1)).isEqualTo(new Answer.Granted());
		assertThat(queryStatus(2 * GUARD).voting()).isTrue();

		List<Answer> answers = withoutRollCall(new Operation.Open(ANN, LONG, "ann", replyChannel(ANN)),
				new Operation.Acquire(ANN, 1, "n", floor + 1, 1, false));
		assertThat(answers.get(1)).isInstanceOf(Answer.Quarantined.class)
			.isNotEqualTo(new Answer.Quarantined(incarnation));
		withoutRollCall(new Operation.Close(ANN));
		requireUnsealed();
	}

	@Test
	void connectionWithoutTheRollCallTakesASealForALoss() {
		open(DAN);
		Answer.VotingStatus sealed = beat("ann").status();
		advance(Duration.ofMillis(2));
		assertThat(withoutRollCall(new Operation.Acquire(DAN, 1, "n", sealed.nodeMicros(), 1, false)).get(0))
			.isInstanceOf(Answer.Quarantined.class);
	}

	@Test
	void connectionWithoutTheRollCallAnswersABeatAsAStatusQuery() {
		assertThat(withoutRollCall(
				new Operation.Beat(new Operation.QueryStatus(GUARD), "bob", Intent.STAYS, 0, Report.NONE, 0))
			.get(0)).isInstanceOf(Answer.VotingStatus.class);
		assertThat(beat("ann").roll().members()).isOne();
	}

	@Test
	void sessionOffTheRollKeepsTheNodeUnsealedAlsoAfterARestart() {
		withoutRollCall(new Operation.Open(ANN, GUARD, "ann", replyChannel(ANN)));
		requireUnsealed();
		assertThat(withoutRollCall(new Operation.Renew(ANN, GUARD))).containsExactly(new Answer.Ok());
		advance(Duration.ofMillis(5));
		restart();
		requireUnsealed();
	}

	@Test
	void instanceRemindsAnEmptiedNodeToStayUnsealed() {
		one(new Operation.Beat(new Operation.QueryStatus(GUARD), "bob", Intent.STAYS, 0, Report.NONE,
				StatusRules.UNSEALED_MILLIS));
		requireUnsealed();
	}

	@Test
	void guardOfDaysDoesNotShortenTheWaitForTheSealToNothing() {
		Operation.Beat beat = new Operation.Beat(new Operation.QueryStatus(2 * StatusRules.UNSEALED_MILLIS), "bob",
				Intent.STAYS, 0, Report.NONE, StatusRules.UNSEALED_MILLIS);
		one(beat);
		assertThat(((Answer.Called) one(beat)).isComplete()).isFalse();
	}

	private void requireUnsealed() {
		beat("ann");
		Answer.Called roll = beat("ann");
		assertThat(roll.isComplete()).isFalse();
		assertThat(roll.unsealedMillis()).isBetween(StatusRules.UNSEALED_MILLIS - GUARD, StatusRules.UNSEALED_MILLIS);
	}

	/** Restarts the node, seals it, and returns its incarnation. */
	private long quarantine() {
		queryStatus(GUARD);
		advance(Duration.ofMillis(5));
		restart();
		Answer.VotingStatus status = beat("ann").status();
		assertThat(status.voting()).isFalse();
		return status.incarnation();
	}

	/** Returns a good roll that both have taken. */
	private Roll rollOfAnnAndBob() {
		beat("ann");
		Roll roll = beat("bob").roll();
		assertThat(beat("ann")).returns(Offer.GOOD_ROLL, Answer.Called::offer)
			.returns(roll, Answer.Called::roll)
			.returns(2, Answer.Called::takers);
		return roll;
	}

	private Answer.Called report(String id, Roll roll) {
		return beat(id, Intent.STAYS, 0, new Report(roll, beat(id).enteredAt()));
	}

	private Answer.Called beat(String id) {
		return beat(id, Intent.STAYS, 0, Report.NONE);
	}

	private Answer.Called beat(String id, Intent intent, long givenUp, Report report) {
		return (Answer.Called) one(
				new Operation.Beat(new Operation.QueryStatus(GUARD), id, intent, givenUp, report, 0));
	}

	private List<Answer> withoutRollCall(Operation... operations) {
		return ((BatchResult.Answered) submitWithoutRollCall(List.of(operations))).answers();
	}

}
