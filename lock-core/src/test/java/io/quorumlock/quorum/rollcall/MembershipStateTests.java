package io.quorumlock.quorum.rollcall;

import java.time.Duration;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Answer.Offer;
import io.quorumlock.node.MembershipView;
import io.quorumlock.node.Operation.Report;
import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.World;
import io.quorumlock.time.Moment;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The conclusions from answers that random histories hardly ever produce. */
class MembershipStateTests {

	private static final long GUARD = 30_000;

	private static final MembershipView VIEW = new MembershipView(7, 2);

	private final World world = new World(1);

	private final SimulatedClock clock = new SimulatedClock(this.world, 1, 0);

	private final MembershipState membership = new MembershipState(
			new RollCallSettings(Duration.ofMillis(GUARD), new ClockDrift(0, Duration.ZERO), new RollCallRules()),
			this.clock);

	@Test
	void voteThatWasAskedForBeforeALossStaysShortAfterTheNewcomerHasBecomeKnown() {
		hear(1, Offer.WAIT);
		Moment askedAt = Moment.now(this.clock);
		long askedIn = this.membership.epoch();
		hear(2, Offer.VIEW);
		assertThat(this.membership.isKnown()).isTrue();
		assertThat(this.membership.trustedUntil(askedAt, askedIn)).isEqualTo(askedAt.plus(2_000_000_000));
		assertThat(this.membership.trustedUntil(askedAt, askedIn + 1)).isEqualTo(askedAt.plus(GUARD * 1_000_000));
	}

	/**
	 * A node that was told only a shorter guard may vote before this instance is back.
	 */
	@Test
	void instanceThatHasMissedAWholeQuarantineIsANewcomerAgain() {
		hear(1, Offer.GOOD_VIEW);
		hear(2, Offer.WAIT);
		assertThat(this.membership.isKnown()).isFalse();
	}

	@Test
	void overtakenAnswerDoesNotMakeANewcomerKnown() {
		long early = this.membership.nextHeartbeat();
		hear(2, Offer.WAIT);
		this.membership.hear(answer(1, Offer.GOOD_VIEW), early, Moment.now(this.clock));
		assertThat(this.membership.isKnown()).isFalse();
	}

	@Test
	void lateAnswerDoesNotBringBackAViewThatWasGivenUp() {
		hear(1, Offer.GOOD_VIEW);
		long early = this.membership.nextHeartbeat();
		this.membership.giveUp(VIEW.name());
		this.membership.hear(answer(1, Offer.GOOD_VIEW), early, Moment.now(this.clock));
		hear(2, Offer.NONE);
		assertThat(this.membership.report()).isEqualTo(Report.NONE);
	}

	@Test
	void goodViewIsReportedForTheEntryOfTheNewIncarnation() {
		hear(1, Offer.GOOD_VIEW);
		assertThat(this.membership.report()).isEqualTo(Report.NONE);
		hear(2, Offer.NONE);
		assertThat(this.membership.report()).isEqualTo(new Report(VIEW, 200));
	}

	private void hear(long incarnation, Offer offer) {
		this.membership.hear(answer(incarnation, offer), this.membership.nextHeartbeat(), Moment.now(this.clock));
	}

	/** Returns the answer of a node that votes, unless it offers nothing. */
	private Answer.RollCallStatus answer(long incarnation, Offer offer) {
		Answer.VotingStatus status = new Answer.VotingStatus(incarnation, this.clock.wallMicros(),
				(offer == Offer.NONE) ? GUARD : 0, GUARD, QuarantineCause.NEW);
		return new Answer.RollCallStatus(status, offer, VIEW, 1, 100 * incarnation, 0,
				new Answer.FlagProgress(true, 0));
	}

}
