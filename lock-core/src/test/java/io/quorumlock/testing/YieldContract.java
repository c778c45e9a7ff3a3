package io.quorumlock.testing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.quorumlock.node.Answer;
import io.quorumlock.node.HeldName;
import io.quorumlock.node.Operation;
import io.quorumlock.status.HolderOrWaiter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A query for the owner changes nothing. An owner that yields a name to a successor still
 * keeps all others out.
 */
public abstract class YieldContract extends RestartGuardContract {

	private static final Operation QUERY = new Operation.QueryOwner("n");

	@Test
	void ownerQueryFindsAnUnknownNameFree() {
		assertThat(one(QUERY)).isEqualTo(new Answer.Free(0));
	}

	@Test
	void ownerQueryReportsTheHolder() {
		open(ANN);
		acquire(ANN, 1, "n", 5);
		assertThat(one(QUERY)).isInstanceOfSatisfying(Answer.Taken.class, (taken) -> {
			assertThat(taken.remainingMillis()).isBetween(1L, LONG);
			assertThat(taken.token()).isEqualTo(5);
			assertThat(taken.holder()).isEqualTo("host-of-ann");
		});
	}

	@Test
	void ownerQueryReportsTheFenceOfAReleasedName() {
		open(ANN);
		run(new Operation.Acquire(ANN, 1, "n", 5, 3, false), new Operation.Release(ANN, 1, "n"));
		assertThat(one(QUERY)).isEqualTo(new Answer.Free(7));
	}

	@Test
	void ownerQueryReportsTheFenceOfAnExpiredSession() {
		run(new Operation.Open(ANN, SHORT, "a", "replies"), new Operation.Acquire(ANN, 1, "n", 5, 1, false));
		advance(Duration.ofMillis(SHORT + 1));
		assertThat(one(QUERY)).isEqualTo(new Answer.Free(5));
	}

	@Test
	void ownerQueryReportsTheFloor() {
		restartAndEndQuarantine();
		assertThat(one(QUERY)).isInstanceOfSatisfying(Answer.Free.class,
				(free) -> assertThat(free.highestToken()).isGreaterThanOrEqualTo(status().incarnation()));
	}

	@Test
	void ownerQueryReportsTheQuarantine() {
		empty();
		assertThat(one(QUERY)).isEqualTo(new Answer.Quarantined(status().incarnation()));
	}

	@Test
	void holderIsSeenAlsoOnAQuarantinedNode() {
		restart();
		open(ANN);
		one(new Operation.Regrant(ANN, 1, "n", 5, 5));
		assertThat(one(QUERY)).isInstanceOf(Answer.Taken.class);
	}

	@Test
	void ownerQueryChangesNothing() {
		open(ANN);
		run(QUERY, QUERY);
		assertThat(acquire(ANN, 1, "n", 1)).isEqualTo(new Answer.Granted());
		run(QUERY);
		assertThat(acquire(ANN, 1, "n", 2)).isEqualTo(new Answer.Granted());
	}

	@Test
	void namesThatAreHeldAreListedWithWhoeverWaits() {
		openAll();
		run(new Operation.Acquire(ANN, 1, "shop/a b%\n+é", 5, 1, false),
				new Operation.Acquire(ANN, 2, "/all", 6, 1, false),
				new Operation.Acquire(ANN, 3, "other/n", 7, 1, false),
				new Operation.Acquire(ANN, 4, "shop/m", 8, 1, false), new Operation.Release(ANN, 4, "shop/m"),
				new Operation.Acquire(BOB, 1, "shop/a b%\n+é", 9, 1, true));
		assertThat(list("shop/")).satisfiesExactlyInAnyOrder((held) -> {
			assertThat(held.name()).isEqualTo("shop/a b%\n+é");
			assertThat(held.holder()).isEqualTo("host-of-ann");
			assertThat(held.token()).isEqualTo(5);
			assertThat(held.remainingMillis()).isBetween(1L, LONG);
			assertThat(held.queue()).containsExactly(new HolderOrWaiter("host-of-bob", 9));
		}, (held) -> assertThat(held.name()).isEqualTo("/all"));
		one(new Operation.Close(ANN));
		assertThat(list("shop/")).isEmpty();
	}

	@Test
	void longListComesPageByPage() {
		open(ANN);
		Operation[] all = IntStream.range(0, 1200)
			.mapToObj((i) -> new Operation.Acquire(ANN, i, "shop/" + i, 5, 1, false))
			.toArray(Operation[]::new);
		run(all);
		assertThat(list("shop/")).extracting(HeldName::name).hasSize(1200).doesNotHaveDuplicates();
	}

	private List<HeldName> list(String prefix) {
		List<HeldName> names = new ArrayList<>();
		String cursor = Operation.ListHeld.BEGINNING;
		do {
			Answer.Held page = (Answer.Held) one(new Operation.ListHeld(prefix, cursor));
			names.addAll(page.names());
			cursor = page.next();
		}
		while (!cursor.equals(Operation.ListHeld.BEGINNING));
		return names;
	}

	@Test
	void successorTakesOverWhatIsStillOwned() {
		openAll();
		acquire(ANN, 1, "n", 5);
		assertThat(leaveToBob()).isEqualTo(new Answer.Ok());
		assertThat(acquire(BOB, 1, "n", 6)).isEqualTo(new Answer.Granted());
		assertThat(one(QUERY)).isInstanceOfSatisfying(Answer.Taken.class, (taken) -> {
			assertThat(taken.holder()).isEqualTo("host-of-bob");
			assertThat(taken.token()).isEqualTo(6);
		});
	}

	@Test
	void othersAreStillRefused() {
		openAll();
		acquire(ANN, 1, "n", 5);
		leaveToBob();
		assertThat(acquire(CAT, 1, "n", 6)).isInstanceOf(Answer.Taken.class);
		assertThat(one(QUERY)).isInstanceOfSatisfying(Answer.Taken.class,
				(taken) -> assertThat(taken.holder()).isEqualTo("host-of-ann"));
	}

	@Test
	void successorsTokenMustBeAboveTheFence() {
		openAll();
		acquire(ANN, 1, "n", 5);
		leaveToBob();
		assertThat(acquire(BOB, 1, "n", 5)).isEqualTo(new Answer.Stale(5));
		assertThat(acquire(BOB, 1, "n", 6)).isEqualTo(new Answer.Granted());
	}

	@Test
	void successorNeedsASession() {
		open(ANN);
		acquire(ANN, 1, "n", 5);
		leaveToBob();
		assertThat(acquire(BOB, 1, "n", 6)).isEqualTo(new Answer.NoSession());
	}

	@Test
	void successorCannotRegrant() {
		openAll();
		acquire(ANN, 1, "n", 5);
		leaveToBob();
		assertThat(one(new Operation.Regrant(BOB, 1, "n", 6, 6))).isInstanceOf(Answer.Taken.class);
	}

	@Test
	void quarantinedNodeRefusesTheSuccessorToo() {
		openAll();
		acquire(ANN, 1, "n", 5);
		leaveToBob();
		restart();
		assertThat(acquire(BOB, 1, "n", 6)).isInstanceOf(Answer.Quarantined.class);
	}

	@Test
	void onlyTheSuccessorsFirstGrantIsLeftToIt() {
		openAll();
		acquire(ANN, 1, "n", 5);
		leaveToBob();
		acquire(BOB, 1, "n", 6);
		assertThat(acquire(BOB, 2, "n", 7)).isInstanceOf(Answer.Taken.class);
		assertThat(acquire(ANN, 1, "n", 7)).isInstanceOf(Answer.Taken.class);
	}

	@Test
	void releaseByTheFormerOwnerLeavesTheSuccessorAlone() {
		openAll();
		acquire(ANN, 1, "n", 5);
		leaveToBob();
		acquire(BOB, 1, "n", 6);
		assertThat(release(ANN, 1, "n")).isEqualTo(new Answer.Ok());
		assertThat(acquire(CAT, 1, "n", 7)).isInstanceOf(Answer.Taken.class);
	}

	@Test
	void releaseWithoutASuccessorFreesTheNameForAll() {
		openAll();
		acquire(ANN, 1, "n", 5);
		leaveToBob();
		release(ANN, 1, "n");
		assertThat(acquire(CAT, 1, "n", 6)).isEqualTo(new Answer.Granted());
		assertThat(acquire(BOB, 1, "n", 7)).isInstanceOf(Answer.Taken.class);
	}

	@Test
	void ownersNextGrantTakesItBack() {
		openAll();
		acquire(ANN, 1, "n", 5);
		leaveToBob();
		acquire(ANN, 1, "n", 6);
		assertThat(acquire(BOB, 1, "n", 7)).isInstanceOf(Answer.Taken.class);
	}

	@ParameterizedTest
	@ValueSource(strings = { "other session", "other lease", "other name" })
	void onlyTheOwnerMayLeaveANameToOthers(String who) {
		openAll();
		acquire(ANN, 1, "n", 5);
		assertThat(one(switch (who) {
			case "other session" -> new Operation.Yield(CAT, 1, "n", "host-of-bob");
			case "other lease" -> new Operation.Yield(ANN, 2, "n", "host-of-bob");
			default -> new Operation.Yield(ANN, 1, "m", "host-of-bob");
		})).isEqualTo(new Answer.Ok());
		assertThat(acquire(BOB, 1, "n", 6)).isInstanceOf(Answer.Taken.class);
	}

	@Test
	void nameThatNobodyOwnsIsLeftToNobody() {
		openAll();
		leaveToBob();
		assertThat(acquire(CAT, 1, "n", 5)).isEqualTo(new Answer.Granted());
		assertThat(acquire(BOB, 1, "n", 6)).isInstanceOf(Answer.Taken.class);
	}

	@Test
	void queryNamesTheSuccessorUntilItHasTakenOver() {
		openAll();
		acquire(ANN, 1, "n", 5);
		assertThat(successor()).isNull();
		leaveToBob();
		assertThat(successor()).isEqualTo("host-of-bob");
		acquire(BOB, 1, "n", 6);
		assertThat(successor()).isNull();
	}

	private String successor() {
		return ((Answer.Taken) one(new Operation.QueryOwner("n"))).successor();
	}

	@Test
	void announcementIsOkAlsoIfNobodyListens() {
		assertThat(run(new Operation.Announce("nobody", "text"), new Operation.Announce("", "")))
			.containsExactly(new Answer.Ok(), new Answer.Ok());
	}

	final void openAll() {
		open(ANN);
		open(BOB);
		open(CAT);
	}

	private Answer leaveToBob() {
		return one(new Operation.Yield(ANN, 1, "n", "host-of-bob"));
	}

}
