package io.quorumlock.testing;

import java.time.Duration;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A release grants the name to the next lease in the queue.
 */
public abstract class QueueContract extends QueueEntryContract {

	@Test
	void releaseGrantsToTheWaiter() {
		openAll();
		acquire(ANN, 1, "n", 5);
		assertThat(enqueue(BOB, 2, "n", 6)).isInstanceOfSatisfying(Answer.Taken.class,
				(taken) -> assertThat(taken.holder()).isEqualTo("host-of-ann"));
		assertThat(release(ANN, 1, "n")).isEqualTo(new Answer.Ok());
		assertOwner("host-of-bob", 6, 6);
		assertThat(heard()).containsExactly("replies-to-ann wanted 1 n", "replies-to-bob granted 2 6 0");
	}

	@Test
	void acquireDoesNotWaitUnlessItAsksTo() {
		openAll();
		acquire(ANN, 1, "n", 5);
		acquire(BOB, 1, "n", 6);
		release(ANN, 1, "n");
		assertFree(5);
		assertThat(heard()).isEmpty();
	}

	@Test
	void blockOfAWaiterIsReserved() {
		openAll();
		acquire(ANN, 1, "n", 5);
		one(new Operation.Acquire(BOB, 1, "n", 10, 50, true));
		release(ANN, 1, "n");
		assertOwner("host-of-bob", 10, 59);
		release(BOB, 1, "n");
		assertFree(59);
	}

	@Test
	void grantOnReleaseIsAGrantLikeAnyOther() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(BOB, 1, "n", 6);
		release(ANN, 1, "n");
		assertThat(acquire(BOB, 1, "n", 6)).isEqualTo(new Answer.Granted());
		assertThat(acquire(BOB, 1, "n", 7)).isEqualTo(new Answer.Granted());
		assertThat(acquire(BOB, 2, "n", 8)).isInstanceOf(Answer.Taken.class);
		assertThat(one(new Operation.Regrant(BOB, 1, "n", 7, 9))).isEqualTo(new Answer.Granted());
		release(ANN, 1, "n");
		release(CAT, 1, "n");
		assertOwner("host-of-bob", 7, 9);
		release(BOB, 1, "n");
		assertFree(9);
	}

	@Test
	void grantOnReleaseOutlivesTheRetentionOfFences() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(BOB, 1, "n", 6);
		release(ANN, 1, "n");
		advance(fenceRetention().plusMillis(1));
		assertOwner("host-of-bob", 6, 6);
	}

	@Test
	void lowestTokenComesFirst() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(BOB, 1, "n", 100);
		enqueue(CAT, 1, "n", 7);
		enqueue(ANN, 2, "n", 20);
		heard();
		run(new Operation.Release(ANN, 1, "n"), new Operation.Release(CAT, 1, "n"), new Operation.Release(ANN, 2, "n"));
		assertThat(heard()).containsExactly("replies-to-cat granted 1 7 1", "replies-to-ann granted 2 20 1",
				"replies-to-bob granted 1 100 0");
		assertOwner("host-of-bob", 100, 100);
	}

	@Test
	void sessionAndLeaseDecideBetweenEqualTokens() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(CAT, 1, "n", 7);
		enqueue(BOB, 2, "n", 7);
		enqueue(BOB, 1, "n", 7);
		heard();
		run(new Operation.Release(ANN, 1, "n"), new Operation.Release(BOB, 1, "n"));
		assertThat(heard()).containsExactly("replies-to-bob granted 1 7 1", "replies-to-bob refused 2 7 7",
				"replies-to-cat refused 1 7 7");
		assertFree(7);
	}

	@Test
	void waiterThatWasOvertakenIsRefused() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(BOB, 1, "n", 8);
		enqueue(CAT, 1, "n", 10);
		one(new Operation.Acquire(ANN, 1, "n", 6, 3, false));
		heard();
		release(ANN, 1, "n");
		assertThat(heard()).containsExactly("replies-to-bob refused 1 8 8", "replies-to-cat granted 1 10 0");
		release(CAT, 1, "n");
		assertFree(10);
		assertThat(heard()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void waiterOfADeadSessionIsDropped(boolean closed) {
		openAll();
		run(new Operation.Open(BOB, SHORT, "bob", replyChannel(BOB)), new Operation.Acquire(ANN, 1, "n", 5, 1, false));
		enqueue(BOB, 1, "n", 6);
		enqueue(CAT, 1, "n", 7);
		if (closed) {
			one(new Operation.Close(BOB));
		}
		else {
			advance(Duration.ofMillis(SHORT + 1));
		}
		heard();
		release(ANN, 1, "n");
		assertThat(heard()).containsExactly("replies-to-cat granted 1 7 0");
		open(BOB);
		release(CAT, 1, "n");
		assertFree(7);
		assertThat(heard()).isEmpty();
	}

	@Test
	void onlyTheLivingAreOthers() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(BOB, 1, "n", 6);
		enqueue(CAT, 1, "n", 7);
		one(new Operation.Close(CAT));
		heard();
		release(ANN, 1, "n");
		assertThat(heard()).containsExactly("replies-to-bob granted 1 6 0");
	}

	@Test
	void deadWaitersAreDroppedOnlyOnTheWayToTheNext() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(BOB, 1, "n", 6);
		enqueue(CAT, 1, "n", 7);
		one(new Operation.Close(CAT));
		release(ANN, 1, "n");
		open(CAT);
		heard();
		release(BOB, 1, "n");
		assertThat(heard()).containsExactly("replies-to-cat granted 1 7 0");
	}

	@Test
	void releaseOfAWaiterEndsItsWaiting() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(BOB, 1, "n", 6);
		heard();
		assertThat(release(BOB, 1, "n")).isEqualTo(new Answer.Ok());
		assertOwner("host-of-ann", 5, 5);
		release(ANN, 1, "n");
		assertFree(5);
		assertThat(heard()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "other session", "other lease", "other name" })
	void releaseOfOthersLeavesTheWaiter(String which) {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(BOB, 1, "n", 6);
		one(switch (which) {
			case "other session" -> new Operation.Release(CAT, 1, "n");
			case "other lease" -> new Operation.Release(BOB, 2, "n");
			default -> new Operation.Release(BOB, 1, "m");
		});
		assertOwner("host-of-ann", 5, 5);
		release(ANN, 1, "n");
		assertOwner("host-of-bob", 6, 6);
	}

	@Test
	void ownPlaceInTheQueueEndsWithTheRelease() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(BOB, 1, "n", 10);
		enqueue(CAT, 1, "n", 20);
		one(new Operation.Close(ANN));
		acquire(BOB, 1, "n", 6);
		heard();
		run(new Operation.Release(BOB, 1, "n"), new Operation.Release(CAT, 1, "n"));
		assertThat(heard()).containsExactly("replies-to-cat granted 1 20 0");
		assertFree(20);
	}

	@Test
	void grantEndsTheWaiting() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(BOB, 1, "n", 50);
		one(new Operation.Close(ANN));
		assertThat(enqueue(BOB, 1, "n", 7)).isEqualTo(new Answer.Granted());
		one(new Operation.Yield(BOB, 1, "n", "host-of-cat"));
		acquire(CAT, 1, "n", 8);
		heard();
		release(CAT, 1, "n");
		assertFree(8);
		assertThat(heard()).isEmpty();
	}

	@Test
	void releaseInTheNameOfADeadOwnerServesTheNext() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(BOB, 1, "n", 6);
		one(new Operation.Close(ANN));
		release(ANN, 1, "n");
		assertOwner("host-of-bob", 6, 6);
	}

	@Test
	void successorDoesNotWait() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(CAT, 1, "n", 6);
		one(new Operation.Yield(ANN, 1, "n", "host-of-bob"));
		heard();
		assertThat(enqueue(BOB, 1, "n", 7)).isEqualTo(new Answer.Granted());
		assertThat(heard()).isEmpty();
	}

	@Test
	void releaseServesTheQueueAndNotTheSuccessor() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(CAT, 1, "n", 6);
		one(new Operation.Yield(ANN, 1, "n", "host-of-bob"));
		release(ANN, 1, "n");
		assertOwner("host-of-cat", 6, 6);
		assertThat(acquire(BOB, 1, "n", 7)).isInstanceOf(Answer.Taken.class);
	}

	@Test
	void eachNameHasItsOwnQueue() {
		openAll();
		acquire(ANN, 1, "n", 5);
		acquire(ANN, 2, "m", 5);
		enqueue(BOB, 1, "m", 6);
		release(ANN, 1, "n");
		assertFree(5);
		release(ANN, 2, "m");
		assertThat(one(new Operation.QueryOwner("m"))).isInstanceOf(Answer.Taken.class);
	}

	@Test
	void latestReplyChannelOfASessionIsUsed() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(BOB, 1, "n", 6);
		run(new Operation.Open(BOB, LONG, "bob", replyChannel(CAT)));
		heard();
		release(ANN, 1, "n");
		assertThat(heard()).containsExactly("replies-to-cat granted 1 6 0");
	}

	final void assertOwner(String holder, long token, long highestToken) {
		assertThat(one(new Operation.QueryOwner("n"))).isInstanceOfSatisfying(Answer.Taken.class, (taken) -> {
			assertThat(taken.holder()).isEqualTo(holder);
			assertThat(taken.token()).isEqualTo(token);
			assertThat(taken.highestToken()).isEqualTo(highestToken);
		});
	}

}
