package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

import io.quorumlock.spring.schedule.polling.PollState.Call;
import io.quorumlock.spring.schedule.polling.PollState.Effect;
import io.quorumlock.spring.schedule.polling.PollState.Transition;
import io.quorumlock.spring.schedule.stored.HistoryEntry;
import io.quorumlock.spring.schedule.stored.RunHistory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/** The transitions of the state machine that polls a job. */
class PollStateTests {

	/**
	 * An event, the next state from IDLE, SUBMITTED, ANSWERED and UNANSWERED, the next
	 * urgency from "no" and "yes", and the effect. A number is a poll after so many
	 * milliseconds, and an effect may apply to one state or to urgent states only.
	 */
	private static final String TABLE = """
			STARTED              | IDLE       SUBMITTED  ANSWERED  UNANSWERED | no  yes | 0
			STARTED_BLIND        | IDLE       SUBMITTED  ANSWERED  UNANSWERED | yes yes | 0
			TICK_BEGAN           | UNANSWERED SUBMITTED  SUBMITTED UNANSWERED | no  yes | NONE
			TICK_REACHED_LOCK    | IDLE       ANSWERED   ANSWERED  IDLE       | no  yes | NONE
			TICK_FAILED          | IDLE       ANSWERED   ANSWERED  IDLE       | no  yes | NONE
			CALL_DECIDED         | IDLE       ANSWERED   ANSWERED  IDLE       | no  no  | PLAN
			CALL_REFUSED         | IDLE       ANSWERED   ANSWERED  IDLE       | yes yes | 200
			CALL_YIELDED         | IDLE       ANSWERED   ANSWERED  IDLE       | no  yes | PLAN_LATER
			RUN_ENDED            | IDLE       SUBMITTED  ANSWERED  UNANSWERED | no  yes | PLAN
			RUN_CUT_SHORT        | IDLE       ANSWERED   ANSWERED  IDLE       | yes yes | 200
			ROUND_CHANGED        | IDLE       SUBMITTED  ANSWERED  UNANSWERED | no  yes | PLAN
			ITEM_CALL_ENDED      | IDLE       SUBMITTED  ANSWERED  UNANSWERED | no  yes | 0
			OPERATOR_CALL_ENDED  | IDLE       SUBMITTED  ANSWERED  UNANSWERED | no  yes | PLAN
			ROLE_GRANTED         | IDLE       ANSWERED   ANSWERED  IDLE       | yes yes | 200
			SCHEDULE_CHANGED     | IDLE       SUBMITTED  ANSWERED  UNANSWERED | no  yes | 0
			PAUSE_CHANGED        | IDLE       SUBMITTED  ANSWERED  UNANSWERED | no  yes | 0
			CONTEXT_RESTARTED    | IDLE       SUBMITTED  ANSWERED  UNANSWERED | no  yes | 0
			FOUND_DUE            | SUBMITTED  SUBMITTED  ANSWERED  UNANSWERED | no  yes | SUBMIT_CALL if IDLE
			FOUND_DUE_BUT_LOCKED | IDLE       SUBMITTED  ANSWERED  UNANSWERED | no  yes | 50
			FOUND_NEARLY_DUE     | IDLE       SUBMITTED  ANSWERED  UNANSWERED | no  yes | POLL_WHEN_DUE if urgent
			FOUND_NOT_DUE        | IDLE       SUBMITTED  ANSWERED  UNANSWERED | no  no  | NONE
			FOUND_NOTHING        | IDLE       SUBMITTED  ANSWERED  UNANSWERED | no  yes | NONE
			POLL_FAILED          | IDLE       SUBMITTED  ANSWERED  UNANSWERED | no  yes | 1000
			EXTRA_CALL_REJECTED  | IDLE       IDLE       IDLE      IDLE       | no  yes | 1000
			EXTRA_CALL_ENDED     | IDLE       UNANSWERED IDLE      UNANSWERED | no  yes | NONE
			""";

	private static final List<Call> COLUMNS = List.of(Call.IDLE, Call.SUBMITTED, Call.ANSWERED, Call.UNANSWERED);

	private static final Duration RETRY = Duration.ofMillis(200);

	private static final RunHistory CHANGED = RunHistory.EMPTY
		.add(new HistoryEntry(Instant.EPOCH, Instant.EPOCH, "pod-1", null, HistoryEntry.Outcome.RUNNING, null));

	@Test
	void tableHasEveryStateAndEveryEvent() {
		assertThat(COLUMNS).containsExactlyInAnyOrder(Call.values());
		assertThat(TABLE.lines().map((row) -> PollEvent.valueOf(row.split(" ", 2)[0])))
			.containsExactlyInAnyOrder(PollEvent.values());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = TABLE)
	void eventLeadsFromEveryStateToTheNext(PollEvent event, String calls, String urgencies, String effect) {
		Duration retry = switch (event) {
			case CALL_DECIDED -> Duration.ofMillis(50);
			case CALL_REFUSED, RUN_CUT_SHORT, ROLE_GRANTED -> RETRY.multipliedBy(2);
			default -> RETRY;
		};
		for (Call call : COLUMNS) {
			for (boolean isUrgent : List.of(false, true)) {
				PollState state = new PollState(call, isUrgent, RunHistory.EMPTY, RETRY);
				PollState next = new PollState(Call.valueOf(calls.split(" +", -1)[COLUMNS.indexOf(call)]),
						urgencies.split(" +", -1)[isUrgent ? 1 : 0].equals("yes"), RunHistory.EMPTY, retry);
				assertThat(state.on(event, RunHistory.EMPTY)).as("from %s", state)
					.isEqualTo(transition(state, next, effect));
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "IDLE, SUBMIT_CALL", "SUBMITTED, NONE", "ANSWERED, NONE", "UNANSWERED, SUBMIT_CALL" })
	void changedHistoryAllowsACallUnlessOneIsUnderWay(Call call, Effect effect) {
		assertThat(new PollState(call, false, RunHistory.EMPTY, RETRY).on(PollEvent.FOUND_DUE, CHANGED).effect())
			.isEqualTo(effect);
	}

	@ParameterizedTest
	@EnumSource(PollEvent.class)
	void historyIsRememberedOnlyWhenACallBegins(PollEvent event) {
		boolean begins = event == PollEvent.TICK_BEGAN || event == PollEvent.FOUND_DUE;
		assertThat(PollState.INITIAL.on(event, CHANGED).next().historyAtCall())
			.isEqualTo(begins ? CHANGED : RunHistory.EMPTY);
	}

	@Test
	void retryDelayDoublesUpToASecond() {
		assertThat(Stream.iterate(refuse(PollState.INITIAL), (last) -> refuse(last.next())).limit(7))
			.extracting((transition) -> transition.delay().toMillis())
			.containsExactly(50L, 100L, 200L, 400L, 800L, 1000L, 1000L);
	}

	private static Transition refuse(PollState state) {
		return state.on(PollEvent.CALL_REFUSED, RunHistory.EMPTY);
	}

	private static Transition transition(PollState from, PollState next, String effect) {
		if (Character.isDigit(effect.charAt(0))) {
			return new Transition(next, Effect.POLL, Duration.ofMillis(Long.parseLong(effect)));
		}
		String[] parts = effect.split(" if ", 2);
		boolean applies = parts.length == 1 || parts[1].equals(from.call().name())
				|| (parts[1].equals("urgent") && from.isUrgent());
		return new Transition(next, applies ? Effect.valueOf(parts[0]) : Effect.NONE, Duration.ZERO);
	}

}
