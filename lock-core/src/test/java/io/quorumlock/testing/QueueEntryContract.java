package io.quorumlock.testing;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The answer to those who find a name taken, and which of them enter its queue.
 */
public abstract class QueueEntryContract extends CheckpointContract {

	static final int MAX_QUEUE_LENGTH = 32;

	@Test
	void takenReportsTheFence() {
		openAll();
		one(new Operation.Acquire(ANN, 1, "n", 5, 10, false));
		assertFenceIs(14, new Operation.Acquire(BOB, 1, "n", 6, 1, false));
		assertFenceIs(14, new Operation.Acquire(BOB, 1, "n", 6, 1, true));
		assertFenceIs(14, new Operation.Regrant(BOB, 1, "n", 20, 20));
		assertFenceIs(14, new Operation.QueryOwner("n"));
	}

	@Test
	void takenReportsTheFloorIfThatIsHigher() {
		restartAndEndQuarantine();
		openAll();
		one(new Operation.Regrant(ANN, 1, "n", 5, 5));
		long floor = ((Answer.Free) one(new Operation.QueryOwner("m"))).highestToken();
		assertThat(floor).isEqualTo(status().incarnation() + 1000);
		assertFenceIs(floor, new Operation.QueryOwner("n"));
		assertFenceIs(floor, new Operation.Acquire(BOB, 1, "n", 6, 1, false));
		assertFenceIs(floor, new Operation.Regrant(BOB, 1, "n", 6, 6));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void repeatedQuestionIsGrantedAndChangesNothing(boolean enqueue) {
		openAll();
		one(new Operation.Acquire(ANN, 1, "n", 5, 3, enqueue));
		one(new Operation.Yield(ANN, 1, "n", "host-of-bob"));
		assertThat(one(new Operation.Acquire(ANN, 1, "n", 5, 10, enqueue))).isEqualTo(new Answer.Granted());
		assertFenceIs(7, new Operation.QueryOwner("n"));
		assertThat(acquire(BOB, 1, "n", 8)).isEqualTo(new Answer.Granted());
	}

	@Test
	void repeatedQuestionIsGrantedAlsoBelowTheFloor() {
		restartAndEndQuarantine();
		openAll();
		one(new Operation.Regrant(ANN, 1, "n", 5, 5));
		assertThat(acquire(ANN, 1, "n", 5)).isEqualTo(new Answer.Granted());
		assertThat(acquire(ANN, 1, "n", 6)).isInstanceOf(Answer.Stale.class);
	}

	@Test
	void questionOfAnotherLeaseIsNoRepetition() {
		openAll();
		acquire(ANN, 1, "n", 5);
		assertThat(acquire(ANN, 2, "n", 5)).isInstanceOf(Answer.Taken.class);
		assertThat(acquire(BOB, 1, "n", 5)).isInstanceOf(Answer.Taken.class);
		release(ANN, 1, "n");
		assertThat(acquire(ANN, 1, "n", 5)).isEqualTo(new Answer.Stale(5));
	}

	@Test
	void ownerIsToldThatItsNameIsWanted() {
		openAll();
		acquire(ANN, 7, "n", 5);
		enqueue(BOB, 1, "n", 6);
		enqueue(CAT, 1, "n", 7);
		enqueue(BOB, 1, "n", 6);
		assertThat(heard()).containsExactly("replies-to-ann wanted 7 n", "replies-to-ann wanted 7 n",
				"replies-to-ann wanted 7 n");
	}

	@Test
	void newTokenOfAWaiterReplacesTheFormer() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(BOB, 1, "n", 6);
		enqueue(CAT, 1, "n", 7);
		one(new Operation.Acquire(BOB, 1, "n", 8, 3, true));
		heard();
		run(new Operation.Release(ANN, 1, "n"), new Operation.Release(CAT, 1, "n"), new Operation.Release(BOB, 1, "n"));
		assertThat(heard()).containsExactly("replies-to-cat granted 1 7 1", "replies-to-bob granted 1 8 0");
		assertFree(10);
	}

	@ParameterizedTest
	@ValueSource(longs = { -1, 0, 4, 5, 14 })
	void tokenThatIsNotAboveTheFenceDoesNotEnterTheQueue(long token) {
		openAll();
		one(new Operation.Acquire(ANN, 1, "n", 5, 10, false));
		assertThat(enqueue(BOB, 1, "n", token)).isInstanceOf(Answer.Taken.class);
		assertNoOneWaits(14);
	}

	@Test
	void tokenThatIsNotAboveTheFloorDoesNotEnterTheQueue() {
		restartAndEndQuarantine();
		openAll();
		one(new Operation.Regrant(ANN, 1, "n", 5, 5));
		long floor = ((Answer.Free) one(new Operation.QueryOwner("m"))).highestToken();
		assertThat(enqueue(BOB, 1, "n", floor)).isInstanceOf(Answer.Taken.class);
		assertNoOneWaits(floor);
	}

	@Test
	void tokenTooFarAheadDoesNotEnterTheQueue() {
		openAll();
		acquire(ANN, 1, "n", 5);
		long limit = ((Answer.Ahead) acquire(BOB, 1, "m", Long.MAX_VALUE)).nodeMicros()
				+ maxClockSkew().toNanos() / 1000;
		assertThat(enqueue(BOB, 1, "n", Long.MAX_VALUE)).isInstanceOf(Answer.Taken.class);
		assertThat(enqueue(BOB, 1, "n", limit + 60_000_000)).isInstanceOf(Answer.Taken.class);
		assertThat(heard()).isEmpty();
		enqueue(BOB, 1, "n", limit);
		release(ANN, 1, "n");
		assertThat(heard()).containsExactly("replies-to-ann wanted 1 n", "replies-to-bob granted 1 " + limit + " 0");
	}

	@Test
	void refusedTokenLeavesTheFormerInTheQueue() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(BOB, 1, "n", 6);
		enqueue(BOB, 1, "n", 5);
		enqueue(BOB, 1, "n", Long.MAX_VALUE);
		heard();
		release(ANN, 1, "n");
		assertThat(heard()).containsExactly("replies-to-bob granted 1 6 0");
	}

	@Test
	void leaseWithoutSessionDoesNotEnterTheQueue() {
		open(ANN);
		acquire(ANN, 1, "n", 5);
		assertThat(enqueue(BOB, 1, "n", 6)).isEqualTo(new Answer.NoSession());
		open(BOB);
		assertNoOneWaits(5);
	}

	@Test
	void quarantinedNodeHasNoQueue() {
		restart();
		openAll();
		one(new Operation.Regrant(ANN, 1, "n", 5, 5));
		assertThat(enqueue(BOB, 1, "n", 6)).isInstanceOf(Answer.Quarantined.class);
		queryStatus(0);
		assertNoOneWaits(5);
	}

	@Test
	void freeNameNeedsNoQueue() {
		openAll();
		acquire(ANN, 1, "n", 5);
		release(ANN, 1, "n");
		assertThat(enqueue(BOB, 1, "n", 5)).isEqualTo(new Answer.Stale(5));
		assertThat(enqueue(BOB, 1, "n", Long.MAX_VALUE)).isInstanceOf(Answer.Ahead.class);
		assertThat(enqueue(BOB, 1, "n", 6)).isEqualTo(new Answer.Granted());
		assertThat(heard()).isEmpty();
	}

	@Test
	void queueIsLimited() {
		openAll();
		acquire(ANN, 1, "n", 5);
		fillTheQueue(MAX_QUEUE_LENGTH);
		assertThat(heard()).hasSize(MAX_QUEUE_LENGTH);
		assertThat(enqueue(CAT, 1, "n", 6)).isInstanceOf(Answer.Taken.class);
		assertThat(heard()).isEmpty();
		enqueue(BOB, 5, "n", 200);
		assertThat(heard()).hasSize(1);
		release(ANN, 1, "n");
		assertThat(heard()).containsExactly("replies-to-bob granted 1 101 1");
	}

	@Test
	void waitersOfDeadSessionsMakeRoom() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(CAT, 1, "n", 6);
		fillTheQueue(MAX_QUEUE_LENGTH - 1);
		one(new Operation.Close(CAT));
		heard();
		enqueue(ANN, 2, "n", 7);
		assertThat(heard()).containsExactly("replies-to-ann wanted 1 n");
		open(CAT);
		release(ANN, 1, "n");
		assertThat(heard()).containsExactly("replies-to-ann granted 2 7 1");
	}

	@Test
	void queueIsKeptAsLongAsTheFence() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(BOB, 1, "n", 6);
		heard();
		advance(fenceRetention().plusMillis(1));
		if (keepsFences()) {
			release(ANN, 1, "n");
			assertThat(heard()).singleElement().asString().startsWith("replies-to-bob granted 1 6");
		}
		else {
			assertNoOneWaits(5);
		}
	}

	final void assertFree(long highestToken) {
		assertThat(one(new Operation.QueryOwner("n"))).isEqualTo(new Answer.Free(highestToken));
	}

	final void fillTheQueue(int waiters) {
		for (int lease = 1; lease <= waiters; lease++) {
			enqueue(BOB, lease, "n", 100 + lease);
		}
	}

	private void assertFenceIs(long highestToken, Operation operation) {
		assertThat(one(operation)).isInstanceOfSatisfying(Answer.Taken.class,
				(taken) -> assertThat(taken.highestToken()).isEqualTo(highestToken));
	}

	private void assertNoOneWaits(long highestToken) {
		release(ANN, 1, "n");
		assertFree(highestToken);
		assertThat(heard()).isEmpty();
	}

}
