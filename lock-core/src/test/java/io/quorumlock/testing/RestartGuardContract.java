package io.quorumlock.testing;

import java.time.Duration;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * How a node that may have forgotten grants keeps from voting until all of them have
 * ended, and learns anew what is held.
 */
public abstract class RestartGuardContract extends NodeContract {

	/** A guard that can be waited for. */
	private static final long GUARD = 80;

	@Test
	void emptiedNodeIsQuarantined() {
		empty();
		Answer.VotingStatus status = status();
		assertThat(status.voting()).isFalse();
		assertThat(status.guardMillis()).isEqualTo(LONG);
		assertThat(status.remainingMillis()).isBetween(LONG / 2, LONG);
		open(ANN);
		assertThat(acquire(ANN, 1, "n", 5)).isEqualTo(new Answer.Quarantined(status.incarnation()));
	}

	/** An instance whose clock is ahead proposes such a token. */
	@Test
	void tokenFromAfterTheQuarantineIsRefusedToo() {
		empty();
		long incarnation = queryStatus(GUARD).incarnation();
		open(ANN);
		assertThat(acquire(ANN, 1, "n", incarnation + GUARD * 1000 + 1)).isEqualTo(new Answer.Quarantined(incarnation));
	}

	@Test
	void nodeThatWasToldNoLeaseTimeIsQuarantined() {
		empty();
		open(ANN);
		assertThat(acquire(ANN, 1, "n", 5)).isEqualTo(new Answer.Quarantined(status().incarnation()));
	}

	@Test
	void votesOnceTheLongestLeaseHasEnded() {
		empty();
		// In one batch, as the first guard may be over before a second one arrives
		Answer.VotingStatus status = (Answer.VotingStatus) run(new Operation.QueryStatus(GUARD / 2),
				new Operation.QueryStatus(GUARD))
			.get(1);
		assertThat(status.voting()).isFalse();
		advance(Duration.ofMillis(GUARD));
		assertThat(queryStatus(GUARD).voting()).isTrue();
		assertThat(queryStatus(GUARD).incarnation()).isEqualTo(status.incarnation());
		open(ANN);
		assertThat(acquire(ANN, 1, "n", 5)).isInstanceOf(Answer.Stale.class);
		long floor = ((Answer.Stale) acquire(ANN, 1, "n", 5)).highestToken();
		assertThat(floor).isEqualTo(status.incarnation() + GUARD * 1000);
		assertThat(acquire(ANN, 1, "n", floor)).isEqualTo(new Answer.Stale(floor));
		assertThat(acquire(ANN, 1, "n", floor + 1)).isEqualTo(new Answer.Granted());
		assertThat(acquire(ANN, 1, "m", 5)).isEqualTo(new Answer.Stale(floor));
	}

	@Test
	void longerLeaseTimeCountsFromTheNextIncarnationIfTheNodeVotesAlready() {
		assertThat(queryStatus(LONG).voting()).isTrue();
		restart();
		Answer.VotingStatus status = queryStatus(GUARD);
		assertThat(status.guardMillis()).isEqualTo(LONG);
		assertThat(status.remainingMillis()).isGreaterThan(GUARD);
	}

	@Test
	void shorterGuardThatCameFirstDoesNotShortenTheQuarantineOfOthers() {
		empty();
		queryStatus(GUARD);
		advance(Duration.ofMillis(GUARD));
		assertThat(queryStatus(LONG).remainingMillis()).isBetween(LONG / 2, LONG);
		assertThat(queryStatus(GUARD).voting()).isTrue();
	}

	/** Some stores only lose data in a restore, whose guard may be out of date. */
	@Test
	void keptGuardAppliesToAllOnlyAfterARestart() {
		queryStatus(GUARD);
		advance(Duration.ofMillis(5));
		restart();
		QuarantineCause cause = queryStatus(GUARD).cause();
		advance(Duration.ofMillis(GUARD));
		assertThat(queryStatus(LONG).voting()).as(cause.phrase()).isEqualTo(cause == QuarantineCause.RESTARTED);
	}

	@Test
	void votesAtOnceIfNothingMatters() {
		empty();
		assertThat(queryStatus(0).voting()).isTrue();
		open(ANN);
		assertThat(acquire(ANN, 1, "n", 1)).isEqualTo(new Answer.Granted());
	}

	@Test
	void zeroDoesNotEndAQuarantineThatOthersAskedFor() {
		empty();
		queryStatus(LONG);
		assertThat(queryStatus(0).voting()).isFalse();
	}

	@Test
	void sessionsEndWithTheIncarnation() {
		open(ANN);
		open(BOB);
		acquire(ANN, 1, "n", 5);
		advance(Duration.ofMillis(5));
		restart();
		assertThat(one(new Operation.Renew(ANN, LONG))).isInstanceOf(Answer.Quarantined.class);
		assertThat(one(new Operation.Regrant(ANN, 1, "n", 5, 5))).isInstanceOf(Answer.Quarantined.class);
		assertThat(release(ANN, 1, "n")).isEqualTo(new Answer.Ok());
		queryStatus(0);
		assertThat(one(new Operation.Renew(ANN, LONG))).isEqualTo(new Answer.Gone());
		assertThat(acquire(ANN, 2, "m", 5)).isEqualTo(new Answer.NoSession());
		open(BOB);
		assertThat(acquire(BOB, 1, "n", 6)).isEqualTo(new Answer.Granted());
	}

	@Test
	void releaseThatWasForgottenKeepsNobodyOut() {
		open(ANN);
		acquire(ANN, 1, "n", 5);
		advance(Duration.ofMillis(5));
		restart();
		queryStatus(0);
		open(BOB);
		assertThat(acquire(BOB, 1, "n", 6)).isEqualTo(new Answer.Granted());
	}

	@Test
	void quarantinedNodeLearnsWhatIsHeld() {
		advance(Duration.ofMillis(5));
		restart();
		open(ANN);
		open(BOB);
		assertThat(one(new Operation.Regrant(ANN, 1, "n", 5, 9))).isEqualTo(new Answer.Granted());
		assertThat(one(new Operation.Regrant(BOB, 1, "n", 10, 10))).isInstanceOf(Answer.Taken.class);
		assertThat(one(new Operation.Renew(ANN, LONG))).isEqualTo(new Answer.Ok());
		queryStatus(0);
		assertThat(acquire(BOB, 1, "n", 11)).isInstanceOf(Answer.Taken.class);
		release(ANN, 1, "n");
		assertThat(acquire(BOB, 1, "n", 9)).isEqualTo(new Answer.Stale(9));
		assertThat(acquire(BOB, 1, "n", 10)).isEqualTo(new Answer.Granted());
	}

	@Test
	void timeBeforeTheFirstVoteIsNoBarToARegrant() {
		empty();
		queryStatus(GUARD);
		advance(Duration.ofMillis(GUARD));
		open(ANN);
		assertThat(one(new Operation.Regrant(ANN, 1, "n", 5, 5))).isEqualTo(new Answer.Granted());
	}

	@Test
	void restartedNodeRemembersFences() {
		open(ANN);
		acquire(ANN, 2, "m", 7);
		release(ANN, 2, "m");
		advance(Duration.ofMillis(5));
		restart();
		queryStatus(0);
		open(BOB);
		assertThat(acquire(BOB, 2, "m", 7)).isEqualTo(new Answer.Stale(7));
	}

	@Test
	void everyIncarnationIsDifferent() {
		Answer.VotingStatus before = status();
		advance(Duration.ofMillis(5));
		restart();
		assertThat(status().incarnation()).isGreaterThan(before.incarnation());
		assertThat(status()).satisfies((again) -> assertThat(again.incarnation()).isEqualTo(status().incarnation()));
	}

}
