package io.quorumlock.testing;

import java.time.Duration;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.SavedValue;
import io.quorumlock.node.SessionId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The owner of a name saves values for the next one, and only an owner reads them.
 */
public abstract class CheckpointContract extends YieldContract {

	private static final SavedValue VALUE = new SavedValue(5, 1, "page 17: \"ä\"\n 18");

	@Test
	void nextOwnerReadsWhatWasSaved() {
		open(ANN);
		open(BOB);
		acquire(ANN, 1, "n", 5);
		assertThat(save(ANN, 1, VALUE)).isEqualTo(new Answer.Ok());
		release(ANN, 1, "n");
		acquire(BOB, 1, "n", 6);
		assertThat(read(BOB, 1)).isInstanceOfSatisfying(Answer.Saved.class, (saved) -> {
			assertThat(saved.value()).isEqualTo(VALUE);
			assertThat(saved.remainingMillis()).isBetween(1L, LONG);
		});
	}

	@Test
	void nothingIsReadBeforeSomethingWasSaved() {
		open(ANN);
		acquire(ANN, 1, "n", 5);
		assertThat(read(ANN, 1)).isEqualTo(new Answer.Saved(SavedValue.NONE, 0));
	}

	@Test
	void valuesWithOtherKeysOrNamesAreKeptApart() {
		open(ANN);
		acquire(ANN, 1, "n", 5);
		acquire(ANN, 2, "m", 5);
		save(ANN, 1, VALUE);
		assertThat(one(new Operation.ReadValue(ANN, 1, "n", "other"))).isEqualTo(new Answer.Saved(SavedValue.NONE, 0));
		assertThat(one(new Operation.ReadValue(ANN, 2, "m", "key"))).isEqualTo(new Answer.Saved(SavedValue.NONE, 0));
	}

	@Test
	void formerOwnerNeitherSavesNorReads() {
		open(ANN);
		open(BOB);
		acquire(ANN, 1, "n", 5);
		release(ANN, 1, "n");
		assertThat(save(ANN, 1, VALUE)).isEqualTo(new Answer.NotOwner());
		acquire(BOB, 1, "n", 6);
		assertThat(save(ANN, 1, VALUE)).isEqualTo(new Answer.NotOwner());
		assertThat(read(ANN, 1)).isEqualTo(new Answer.NotOwner());
		assertThat(read(BOB, 1)).isEqualTo(new Answer.Saved(SavedValue.NONE, 0));
	}

	@Test
	void ownerWhoseSessionHasEndedNeitherSavesNorReads() {
		open(ANN);
		acquire(ANN, 1, "n", 5);
		one(new Operation.Close(ANN));
		assertThat(save(ANN, 1, VALUE)).isEqualTo(new Answer.NotOwner());
		assertThat(read(ANN, 1)).isEqualTo(new Answer.NotOwner());
	}

	@ParameterizedTest
	@CsvSource({ "5, 1, false", "5, 0, false", "4, 9, false", "5, 2, true", "6, 0, true" })
	void valueReplacesEarlierOnesOnly(long token, long revision, boolean replaces) {
		open(ANN);
		acquire(ANN, 1, "n", 5);
		save(ANN, 1, VALUE);
		SavedValue next = new SavedValue(token, revision, "next");
		assertThat(save(ANN, 1, next)).isEqualTo(new Answer.Ok());
		assertThat(((Answer.Saved) read(ANN, 1)).value()).isEqualTo(replaces ? next : VALUE);
	}

	@Test
	void valueIsForgottenAfterItsRetention() {
		open(ANN);
		acquire(ANN, 1, "n", 5);
		one(new Operation.SaveValue(ANN, 1, "n", "key", VALUE, SHORT));
		advance(Duration.ofMillis(SHORT + 1));
		assertThat(read(ANN, 1)).isEqualTo(new Answer.Saved(SavedValue.NONE, 0));
	}

	@Test
	void valueOutlivesTheFence() {
		open(ANN);
		acquire(ANN, 1, "n", 5);
		save(ANN, 1, VALUE);
		release(ANN, 1, "n");
		advance(fenceRetention().plusMillis(1));
		acquire(ANN, 2, "n", 6);
		assertThat(((Answer.Saved) read(ANN, 2)).value()).isEqualTo(VALUE);
	}

	private Answer save(SessionId session, long lease, SavedValue value) {
		return one(new Operation.SaveValue(session, lease, "n", "key", value, LONG));
	}

	private Answer read(SessionId session, long lease) {
		return one(new Operation.ReadValue(session, lease, "n", "key"));
	}

}
