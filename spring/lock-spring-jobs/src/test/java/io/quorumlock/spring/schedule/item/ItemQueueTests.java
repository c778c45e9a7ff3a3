package io.quorumlock.spring.schedule.item;

import java.time.Instant;
import java.util.List;
import java.util.OptionalInt;

import io.quorumlock.spring.schedule.polling.ApplicationState;
import io.quorumlock.spring.schedule.polling.JobState;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.HistoryEntry.Outcome;
import io.quorumlock.spring.schedule.stored.JobView;
import io.quorumlock.spring.schedule.stored.RunHistory;
import io.quorumlock.spring.time.TimeSource;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.mockito.Mockito.mock;

/** Tests for {@link ItemQueue}. */
class ItemQueueTests {

	private final ItemQueue queue = new ItemQueue(mock(JobState.class), () -> null, mock(TimeSource.class),
			new ApplicationState(() -> false), () -> null, (name) -> null);

	@ParameterizedTest
	@CsvSource({ "FAILED, true", "SUCCEEDED, false", "RUNNING, false", "CUT_SHORT, false" })
	void roundThatIsOpenedAgainIsARetryOnlyAfterAFailure(Outcome former, boolean isRepeat) {
		HistoryEntry again = round(5, Outcome.RUNNING);
		JobView view = new JobView(null, new RunHistory(List.of(again, round(0, former)), false), OptionalInt.empty());
		ItemRound round = this.queue.beginCall(again, view, null, (failure) -> {
		});
		assertThat(round.isRepeat()).isEqualTo(isRepeat);
	}

	private static HistoryEntry round(long second, Outcome outcome) {
		return new HistoryEntry(Instant.EPOCH, Instant.ofEpochSecond(second), "pod-0", null, outcome, null, null);
	}

}
