package io.quorumlock.testing;

import java.util.List;

import io.quorumlock.node.Answer;
import io.quorumlock.node.HeldName;
import io.quorumlock.node.Operation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A holder that lacks the vote of a node gets it before any waiter. */
public abstract class HolderVoteContract extends QueueContract {

	private static final Operation REGRANT = new Operation.Regrant(CAT, 1, "n", 3, 4, Operation.Regrant.Mode.QUEUED);

	@Test
	void holderIsServedBeforeTheQueueButTakesNothingFromTheOwner() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(BOB, 1, "n", 6);
		heard();
		assertThat(run(REGRANT, REGRANT)).hasOnlyElementsOfType(Answer.Taken.class);
		assertOwner("host-of-ann", 5, 5);
		release(ANN, 1, "n");
		assertOwner("host-of-cat", 3, 5);
		assertThat(heard()).isEmpty();
		assertThat(one(REGRANT)).isEqualTo(new Answer.Granted());
		release(CAT, 1, "n");
		assertOwner("host-of-bob", 6, 6);
	}

	@Test
	void grantToAHolderRaisesTheHighestToken() {
		openAll();
		acquire(ANN, 1, "n", 2);
		one(REGRANT);
		release(ANN, 1, "n");
		assertOwner("host-of-cat", 3, 3);
	}

	@Test
	void holderThatHasReleasedIsNotServed() {
		openAll();
		acquire(ANN, 1, "n", 5);
		one(REGRANT);
		release(CAT, 1, "n");
		release(ANN, 1, "n");
		assertFree(5);
	}

	@Test
	void holderEntersAFullQueue() {
		openAll();
		acquire(ANN, 1, "n", 5);
		fillTheQueue(MAX_QUEUE_LENGTH);
		one(REGRANT);
		release(ANN, 1, "n");
		assertOwner("host-of-cat", 3, 5);
	}

	@Test
	void holderIsNotListedAsAWaiter() {
		openAll();
		acquire(ANN, 1, "n", 5);
		one(REGRANT);
		assertThat(one(new Operation.ListHeld("", Operation.ListHeld.BEGINNING))).isInstanceOfSatisfying(
				Answer.Held.class,
				(held) -> assertThat(held.names()).singleElement().extracting(HeldName::queue).isEqualTo(List.of()));
	}

	@Test
	void ownerThatRaisesItsTokenTellsTheWaitersThatItOvertakes() {
		openAll();
		acquire(ANN, 1, "n", 5);
		enqueue(BOB, 1, "n", 6);
		enqueue(BOB, 2, "n", 9);
		one(REGRANT);
		heard();
		acquire(ANN, 1, "n", 8);
		assertThat(heard()).containsExactly("replies-to-bob refused 1 6 8");
	}

}
