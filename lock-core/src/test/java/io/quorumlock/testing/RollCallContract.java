package io.quorumlock.testing;

import java.time.Duration;
import java.util.List;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Answer.Offer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.MembershipRules;
import io.quorumlock.node.MembershipView;
import io.quorumlock.node.Operation;
import io.quorumlock.node.Operation.Intent;
import io.quorumlock.node.Operation.Report;
import io.quorumlock.node.SessionId;
import io.quorumlock.node.StatusRules;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a node does for the roll call. The connection of {@link #submit} takes part in it.
 */
public abstract class RollCallContract extends NodeContract {

	/** A guard that cannot be waited for, so that a vote proves an early end. */
	private static final long GUARD = 1_200_000;

	private static final SessionId DAN = new SessionId(SessionId.IN_ROLL_CALL + "dan0123456789abcdef");

	private static final SessionId EVE = new SessionId(SessionId.IN_ROLL_CALL + "eve0123456789abcdef");

	/** Runs a batch on a connection of this version on which the roll call is off. */
	protected abstract BatchResult submitWithoutRollCall(List<Operation> operations);

	@Test
	void loneInstanceNeverDelaysItsSuccessor() {
		heartbeat("ann");
		Answer.RollCallStatus alone = heartbeat("ann");
		assertThat(alone).returns(Offer.VIEW, Answer.RollCallStatus::offer).returns(1, Answer.RollCallStatus::takers);
		assertThat(alone.view().members()).isOne();
		assertThat(alone.status().guardMillis()).isEqualTo(GUARD);
		Answer.RollCallStatus next = heartbeat("bob");
		assertThat(next.offer()).isEqualTo(Offer.GOOD_VIEW);
		assertThat(next.view().members()).isEqualTo(2);
		assertThat(next.view().name()).isGreaterThan(alone.view().name());
	}

	@Test
	void oneMemberAdmitsANewcomerByGivingUpTheView() {
		MembershipView view = viewOfAnnAndBob();
		assertThat(heartbeat("cy").offer()).isEqualTo(Offer.WAIT);
		assertThat(heartbeat("ann")).returns(Offer.GIVE_UP, Answer.RollCallStatus::offer)
			.returns(view, Answer.RollCallStatus::view);
		assertThat(heartbeat("ann", Intent.STAYS, view.name() - 1, Report.NONE).offer()).isEqualTo(Offer.GIVE_UP);
		assertThat(heartbeat("cy").offer()).isEqualTo(Offer.WAIT);
		MembershipView next = heartbeat("ann", Intent.STAYS, view.name(), Report.NONE).view();
		assertThat(next.members()).isEqualTo(3);
		assertThat(heartbeat("cy")).returns(Offer.GOOD_VIEW, Answer.RollCallStatus::offer)
			.returns(next, Answer.RollCallStatus::view)
			.returns(2, Answer.RollCallStatus::takers);
	}

	@Test
	void onlyAMemberVoidsTheViewByLeaving() {
		viewOfAnnAndBob();
		heartbeat("cy");
		heartbeat("cy", Intent.LEAVES, 0, Report.NONE);
		assertThat(heartbeat("di").offer()).isEqualTo(Offer.WAIT);
		assertThat(heartbeat("bob", Intent.LEAVES, 0, Report.NONE).offer()).isEqualTo(Offer.NONE);
		assertThat(heartbeat("di").view().members()).isEqualTo(2);
	}

	@Test
	void instanceThatKeepsLocksStaysInTheNextView() {
		viewOfAnnAndBob();
		heartbeat("bob", Intent.KEEPS_LOCKS, 0, Report.NONE);
		assertThat(heartbeat("cy")).returns(Offer.GOOD_VIEW, Answer.RollCallStatus::offer)
			.returns(3, (rollCallStatus) -> rollCallStatus.view().members());
	}

	@Test
	void entryThatHasExpiredIsLeftOutAndBeginsAgain() {
		heartbeat("ann");
		Operation.Heartbeat brief = new Operation.Heartbeat(new Operation.QueryStatus(SHORT), "bob", Intent.STAYS, 0,
				Report.NONE, 0);
		long enteredAt = ((Answer.RollCallStatus) one(brief)).enteredAt();
		advance(Duration.ofMillis(SHORT + SHORT / 100 + 2));
		assertThat(heartbeat("ann")).returns(Offer.VIEW, Answer.RollCallStatus::offer)
			.returns(1, (rollCallStatus) -> rollCallStatus.view().members());
		long again = heartbeat("bob").enteredAt();
		assertThat(again).isGreaterThan(enteredAt);
		assertThat(heartbeat("bob").enteredAt()).isEqualTo(again);
	}

	@Test
	void viewAndEntriesEndWithTheIncarnation() {
		viewOfAnnAndBob();
		long enteredAt = heartbeat("ann").enteredAt();
		quarantine();
		Answer.RollCallStatus rollCallStatus = heartbeat("ann");
		assertThat(rollCallStatus).returns(Offer.NONE, Answer.RollCallStatus::offer)
			.returns(MembershipView.NONE, Answer.RollCallStatus::view);
		assertThat(rollCallStatus.enteredAt()).isNotEqualTo(enteredAt);
	}

	@Test
	void newNodeIsFlaggedByTheFirstHeartbeatAndGoesOnGranting() {
		open(DAN);
		long incarnation = heartbeat("ann").status().incarnation();
		Answer.RollCallStatus view = heartbeat("ann");
		assertThat(view.isComplete()).isTrue();
		assertThat(view.unflaggedMillis()).isZero();
		assertThat(acquire(DAN, 1, "n", view.status().nodeMicros())).isEqualTo(new Answer.Granted());
		assertThat(one(new Operation.Renew(DAN, LONG))).isEqualTo(new Answer.Ok());
		assertThat(release(DAN, 1, "n")).isEqualTo(new Answer.Ok());
		assertThat(heartbeat("ann")).returns(true, Answer.RollCallStatus::isComplete)
			.returns(incarnation, (again) -> again.status().incarnation());
	}

	@Test
	void reportCountsOnceAndOnlyForItsViewAndItsIncarnation() {
		MembershipView view = viewOfAnnAndBob();
		Report former = new Report(view, heartbeat("bob").enteredAt());
		quarantine();
		assertThat(report("ann", view).takers()).isOne();
		assertThat(report("ann", view).takers()).isOne();
		assertThat(heartbeat("bob", Intent.STAYS, 0, former).takers()).isOne();
		assertThat(report("cy", new MembershipView(view.name() - 1, 2)).takers()).isOne();
		Answer.RollCallStatus all = report("bob", view);
		assertThat(all.takers()).isEqualTo(2);
		assertThat(all.status().voting()).isEqualTo(all.calledForMillis() >= MembershipRules.SHORT_TIME.toMillis());
	}

	/** This is one test, because each early end has to wait for the short time. */
	@Test
	void earlyEndKeepsTheFloorTheRegisteredLeasesAndTheViewButIsALossWithoutTheRollCall() {
		MembershipView view = viewOfAnnAndBob();
		long incarnation = quarantine();
		open(DAN);
		open(EVE);
		assertThat(one(new Operation.Regrant(DAN, 1, "held", 5, 5))).isEqualTo(new Answer.Granted());
		advance(MembershipRules.SHORT_TIME.plusMillis(2));
		assertThat(report("ann", view).status().voting()).isFalse();
		Answer.RollCallStatus endedEarly = report("bob", view);
		assertThat(endedEarly.status().voting()).isTrue();
		assertThat(endedEarly).returns(Offer.GIVE_UP, Answer.RollCallStatus::offer)
			.returns(true, Answer.RollCallStatus::isComplete);
		assertThat(heartbeat("cy").offer()).isEqualTo(Offer.WAIT);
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
		requireUnflagged();
	}

	@Test
	void connectionWithoutTheRollCallTakesAFlagForALoss() {
		open(DAN);
		Answer.VotingStatus flagged = heartbeat("ann").status();
		advance(Duration.ofMillis(2));
		assertThat(withoutRollCall(new Operation.Acquire(DAN, 1, "n", flagged.nodeMicros(), 1, false)).get(0))
			.isInstanceOf(Answer.Quarantined.class);
	}

	@Test
	void connectionWithoutTheRollCallAnswersAHeartbeatAsAStatusQuery() {
		assertThat(withoutRollCall(
				new Operation.Heartbeat(new Operation.QueryStatus(GUARD), "bob", Intent.STAYS, 0, Report.NONE, 0))
			.get(0)).isInstanceOf(Answer.VotingStatus.class);
		assertThat(heartbeat("ann").view().members()).isOne();
	}

	@Test
	void sessionOutsideRollCallKeepsTheNodeUnflaggedAlsoAfterARestart() {
		withoutRollCall(new Operation.Open(ANN, GUARD, "ann", replyChannel(ANN)));
		requireUnflagged();
		assertThat(withoutRollCall(new Operation.Renew(ANN, GUARD))).containsExactly(new Answer.Ok());
		advance(Duration.ofMillis(5));
		restart();
		requireUnflagged();
	}

	@Test
	void instanceRemindsAnEmptiedNodeToStayUnflagged() {
		one(new Operation.Heartbeat(new Operation.QueryStatus(GUARD), "bob", Intent.STAYS, 0, Report.NONE,
				StatusRules.UNFLAGGED_MILLIS));
		requireUnflagged();
	}

	@Test
	void guardOfDaysDoesNotShortenTheWaitForTheFlagToNothing() {
		Operation.Heartbeat heartbeat = new Operation.Heartbeat(
				new Operation.QueryStatus(2 * StatusRules.UNFLAGGED_MILLIS), "bob", Intent.STAYS, 0, Report.NONE,
				StatusRules.UNFLAGGED_MILLIS);
		one(heartbeat);
		assertThat(((Answer.RollCallStatus) one(heartbeat)).isComplete()).isFalse();
	}

	private void requireUnflagged() {
		heartbeat("ann");
		Answer.RollCallStatus view = heartbeat("ann");
		assertThat(view.isComplete()).isFalse();
		assertThat(view.unflaggedMillis()).isBetween(StatusRules.UNFLAGGED_MILLIS - GUARD,
				StatusRules.UNFLAGGED_MILLIS);
	}

	/** Restarts the node, sets its protocol flag, and returns its incarnation. */
	private long quarantine() {
		queryStatus(GUARD);
		advance(Duration.ofMillis(5));
		restart();
		Answer.VotingStatus status = heartbeat("ann").status();
		assertThat(status.voting()).isFalse();
		return status.incarnation();
	}

	/** Returns a good view that both have taken. */
	private MembershipView viewOfAnnAndBob() {
		heartbeat("ann");
		MembershipView view = heartbeat("bob").view();
		assertThat(heartbeat("ann")).returns(Offer.GOOD_VIEW, Answer.RollCallStatus::offer)
			.returns(view, Answer.RollCallStatus::view)
			.returns(2, Answer.RollCallStatus::takers);
		return view;
	}

	private Answer.RollCallStatus report(String id, MembershipView view) {
		return heartbeat(id, Intent.STAYS, 0, new Report(view, heartbeat(id).enteredAt()));
	}

	private Answer.RollCallStatus heartbeat(String id) {
		return heartbeat(id, Intent.STAYS, 0, Report.NONE);
	}

	private Answer.RollCallStatus heartbeat(String id, Intent intent, long givenUp, Report report) {
		return (Answer.RollCallStatus) one(
				new Operation.Heartbeat(new Operation.QueryStatus(GUARD), id, intent, givenUp, report, 0));
	}

	private List<Answer> withoutRollCall(Operation... operations) {
		return ((BatchResult.Answered) submitWithoutRollCall(List.of(operations))).answers();
	}

}
