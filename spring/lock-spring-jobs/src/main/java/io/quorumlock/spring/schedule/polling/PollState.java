package io.quorumlock.spring.schedule.polling;

import java.time.Duration;
import java.util.Collections;
import java.util.List;

import io.quorumlock.spring.schedule.stored.RunHistory;

/**
 * The state machine of a {@link JobPoller}, which says when to poll and when to submit an
 * <em>extra call</em> to the scheduler. It is immutable, and {@link #on} is a pure
 * function.
 * <p>
 * There are eight states, because each of the four {@linkplain Call states of the calls}
 * can be <em>urgent</em> or not. A poller that is not urgent leaves time for Spring's own
 * call before it counts a run as missed. An urgent poller expects no such call, because
 * it has already come in vain.
 *
 * <pre>
 * Event                             Call          Urgent  Effect
 * ------------------------------------------------------------------------------------
 * STARTED                                                 poll now
 * STARTED_BLIND                                   yes     poll now
 * TICK_BEGAN                        await answer
 * TICK_REACHED_LOCK, TICK_FAILED    answer
 * CALL_DECIDED                      answer        no      plan, reset the retry delay
 * CALL_REFUSED, RUN_CUT_SHORT,      answer        yes     poll after the retry delay,
 *   ROLE_GRANTED                                            and double it, up to 1 s
 * CALL_YIELDED                      answer                plan later
 * RUN_ENDED, ROUND_CHANGED,                               plan
 *   OPERATOR_CALL_ENDED
 * SCHEDULE_CHANGED, PAUSE_CHANGED,                        poll now
 *   CONTEXT_RESTARTED,
 *   ITEM_CALL_ENDED
 * FOUND_DUE, if a call is allowed   to SUBMITTED          submit a call
 * FOUND_DUE_BUT_LOCKED                                    poll in 50 ms
 * FOUND_NEARLY_DUE, if urgent                             poll when due
 * FOUND_NOT_DUE                                   no
 * FOUND_NOTHING
 * POLL_FAILED                                             poll in 1 s
 * EXTRA_CALL_REJECTED               to IDLE               poll in 1 s
 * EXTRA_CALL_ENDED                  end
 *
 * await answer: IDLE to UNANSWERED, ANSWERED to SUBMITTED
 * answer:       UNANSWERED to IDLE, SUBMITTED to ANSWERED
 * end:          ANSWERED to IDLE, SUBMITTED to UNANSWERED
 * </pre>
 *
 * What the table does not name stays as it is. Whatever the effect is, the
 * {@link PollTimer} plans another poll at the end of each poll.
 *
 * @param historyAtCall the history as it was known when the last call began
 * @param retry the delay before the poll that follows the next refused call
 */
record PollState(Call call, boolean isUrgent, RunHistory historyAtCall, Duration retry) {

	private static final Duration FIRST_RETRY = Duration.ofMillis(50);

	static final PollState INITIAL = new PollState(Call.IDLE, false, RunHistory.EMPTY, FIRST_RETRY);

	/**
	 * Returns the next state, and what the poller has to do.
	 * @param history the job's history as this instance knows it
	 */
	Transition on(PollEvent event, RunHistory history) {
		return switch (event) {
			case STARTED, SCHEDULE_CHANGED, PAUSE_CHANGED, CONTEXT_RESTARTED, ITEM_CALL_ENDED -> pollIn(Duration.ZERO);
			case STARTED_BLIND -> urgent(true).pollIn(Duration.ZERO);
			case TICK_BEGAN -> begun(isCalling() ? Call.SUBMITTED : Call.UNANSWERED, history).then(Effect.NONE);
			case TICK_REACHED_LOCK, TICK_FAILED -> answered().then(Effect.NONE);
			case CALL_DECIDED -> answered().urgent(false).retryAfter(FIRST_RETRY).then(Effect.PLAN);
			case CALL_REFUSED, RUN_CUT_SHORT, ROLE_GRANTED ->
				answered().urgent(true).retryAfter(this.retry.multipliedBy(2)).pollIn(this.retry);
			case CALL_YIELDED -> answered().then(Effect.PLAN_LATER);
			case RUN_ENDED, ROUND_CHANGED, OPERATOR_CALL_ENDED -> then(Effect.PLAN);
			case FOUND_DUE ->
				allowsExtraCall(history) ? begun(Call.SUBMITTED, history).then(Effect.SUBMIT_CALL) : then(Effect.NONE);
			case FOUND_DUE_BUT_LOCKED -> pollIn(FIRST_RETRY);
			case FOUND_NEARLY_DUE -> then(this.isUrgent ? Effect.POLL_WHEN_DUE : Effect.NONE);
			case FOUND_NOT_DUE -> urgent(false).then(Effect.NONE);
			case FOUND_NOTHING -> then(Effect.NONE);
			case POLL_FAILED -> pollIn(PollSchedule.WAITING);
			case EXTRA_CALL_REJECTED -> with(Call.IDLE).pollIn(PollSchedule.WAITING);
			case EXTRA_CALL_ENDED -> with(isAnswered() ? Call.IDLE : Call.UNANSWERED).then(Effect.NONE);
		};
	}

	/**
	 * Returns whether an extra call may be submitted. There is only one at a time, and a
	 * call that other advice has skipped is not repeated until the history changes.
	 */
	boolean allowsExtraCall(RunHistory history) {
		return this.call == Call.IDLE || (this.call == Call.UNANSWERED && !this.historyAtCall.equals(history));
	}

	/** Returns whether an extra call has been submitted and has not ended. */
	boolean isCalling() {
		return this.call == Call.SUBMITTED || this.call == Call.ANSWERED;
	}

	private boolean isAnswered() {
		return this.call == Call.IDLE || this.call == Call.ANSWERED;
	}

	private PollState answered() {
		return with(isCalling() ? Call.ANSWERED : Call.IDLE);
	}

	private PollState with(Call next) {
		return begun(next, this.historyAtCall);
	}

	private PollState begun(Call next, RunHistory history) {
		return new PollState(next, this.isUrgent, history, this.retry);
	}

	private PollState urgent(boolean urgent) {
		return new PollState(this.call, urgent, this.historyAtCall, this.retry);
	}

	private PollState retryAfter(Duration delay) {
		return new PollState(this.call, this.isUrgent, this.historyAtCall,
				Collections.min(List.of(delay, PollSchedule.WAITING)));
	}

	private Transition then(Effect effect) {
		return new Transition(this, effect, Duration.ZERO);
	}

	private Transition pollIn(Duration delay) {
		return new Transition(this, Effect.POLL, delay);
	}

	/**
	 * The state of the job's calls on this instance. A call <em>answers</em> by reaching
	 * the lock and sending an event.
	 */
	enum Call {

		/** No extra call is under way, and the last call has answered. */
		IDLE,

		/** An extra call is under way, and the last call has not answered yet. */
		SUBMITTED,

		/** An extra call is under way, and the last call has answered. */
		ANSWERED,

		/**
		 * No extra call is under way, and the last call has not answered. If other advice
		 * has skipped that call, or has moved it to another thread, the same would happen
		 * to an extra call.
		 */
		UNANSWERED

	}

	/** What the poller has to do after an event. */
	enum Effect {

		/** Do nothing. */
		NONE,

		/** Plan the next poll by the {@link PollSchedule}, without asking the store. */
		PLAN,

		/** Plan the next poll, leaving time for another instance to run the job. */
		PLAN_LATER,

		/** Poll after the delay of the transition. */
		POLL,

		/** Poll at the next scheduled time, unless that has passed. */
		POLL_WHEN_DUE,

		/** Submit an extra call to the scheduler. */
		SUBMIT_CALL

	}

	/** The next state and its effect. Only {@link Effect#POLL} has a delay. */
	record Transition(PollState next, Effect effect, Duration delay) {
	}

}
