package io.quorumlock.quorum.rollcall;

import java.time.Duration;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Answer.Offer;
import io.quorumlock.node.Operation.Report;
import io.quorumlock.node.Roll;
import io.quorumlock.quorum.settings.ClockDrift;
import io.quorumlock.simulation.SimulatedClock;
import io.quorumlock.simulation.World;
import io.quorumlock.time.Moment;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The conclusions from answers that random histories hardly ever produce. */
class StandingTests {

	private static final long GUARD = 30_000;

	private static final Roll ROLL = new Roll(7, 2);

	private final World world = new World(1);

	private final SimulatedClock clock = new SimulatedClock(this.world, 1, 0);

	private final Standing standing = new Standing(
			new RollCallSettings(Duration.ofMillis(GUARD), new ClockDrift(0, Duration.ZERO), new RollCallRules()),
			this.clock);

	@Test
	void voteThatWasAskedForBeforeALossStaysShortAfterTheNewcomerHasBecomeKnown() {
		hear(1, Offer.WAIT);
		Moment askedAt = Moment.now(this.clock);
		long askedIn = this.standing.epoch();
		hear(2, Offer.ROLL);
		assertThat(this.standing.isKnown()).isTrue();
		assertThat(this.standing.trustedUntil(askedAt, askedIn)).isEqualTo(askedAt.plus(2_000_000_000));
		assertThat(this.standing.trustedUntil(askedAt, askedIn + 1)).isEqualTo(askedAt.plus(GUARD * 1_000_000));
	}

	/**
	 * A node that was told only a shorter guard may vote before this instance is back.
	 */
	@Test
	void instanceThatHasMissedAWholeQuarantineIsANewcomerAgain() {
		hear(1, Offer.GOOD_ROLL);
		hear(2, Offer.WAIT);
		assertThat(this.standing.isKnown()).isFalse();
	}

	@Test
	void overtakenAnswerDoesNotMakeANewcomerKnown() {
		long early = this.standing.nextBeat();
		hear(2, Offer.WAIT);
		this.standing.hear(answer(1, Offer.GOOD_ROLL), early, Moment.now(this.clock));
		assertThat(this.standing.isKnown()).isFalse();
	}

	@Test
	void lateAnswerDoesNotBringBackARollThatWasGivenUp() {
		hear(1, Offer.GOOD_ROLL);
		long early = this.standing.nextBeat();
		this.standing.giveUp(ROLL.name());
		this.standing.hear(answer(1, Offer.GOOD_ROLL), early, Moment.now(this.clock));
		hear(2, Offer.NONE);
		assertThat(this.standing.report()).isEqualTo(Report.NONE);
	}

	@Test
	void goodRollIsReportedForTheEntryOfTheNewIncarnation() {
		hear(1, Offer.GOOD_ROLL);
		assertThat(this.standing.report()).isEqualTo(Report.NONE);
		hear(2, Offer.NONE);
		assertThat(this.standing.report()).isEqualTo(new Report(ROLL, 200));
	}

	private void hear(long incarnation, Offer offer) {
		this.standing.hear(answer(incarnation, offer), this.standing.nextBeat(), Moment.now(this.clock));
	}

	/** Returns the answer of a node that votes, unless it offers nothing. */
	private Answer.Called answer(long incarnation, Offer offer) {
		Answer.VotingStatus status = new Answer.VotingStatus(incarnation, this.clock.wallMicros(),
				(offer == Offer.NONE) ? GUARD : 0, GUARD, QuarantineCause.NEW);
		return new Answer.Called(status, offer, ROLL, 1, 100 * incarnation, 0, new Answer.Sealing(true, 0));
	}

}
