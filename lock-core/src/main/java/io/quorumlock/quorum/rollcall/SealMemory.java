package io.quorumlock.quorum.rollcall;

import java.util.concurrent.TimeUnit;

import io.quorumlock.node.Answer;
import io.quorumlock.node.StatusRules;
import io.quorumlock.time.Ticker;

/**
 * Remembers how long a node should stay unsealed, because the node forgets that with its
 * data.
 * <p>
 * An idle instance of an older version leaves no trace on a node, yet its health checks
 * break each seal, and so cause a quarantine. If a seal is broken that the node has
 * waited a day for, this instance therefore keeps the node unsealed for as long as it
 * runs.
 */
final class SealMemory {

	private final RollCallRules rules;

	private final Ticker ticker;

	private long unsealedUntil;

	private State state = State.NEVER_WAITED;

	SealMemory(RollCallRules rules, Ticker ticker) {
		this.rules = rules;
		this.ticker = ticker;
		this.unsealedUntil = ticker.nanos();
	}

	long unsealedMillis() {
		return (this.state == State.BROKEN_AGAIN && this.rules.givesUpSealing()) ? StatusRules.UNSEALED_MILLIS
				: TimeUnit.NANOSECONDS.toMillis(Math.max(0, this.unsealedUntil - this.ticker.nanos()));
	}

	void heard(Answer.Called answer) {
		this.unsealedUntil = this.ticker.nanos() + TimeUnit.MILLISECONDS.toNanos(answer.unsealedMillis());
		boolean waits = answer.unsealedMillis() > 0;
		this.state = switch (this.state) {
			case NEVER_WAITED -> waits ? State.WAITING : State.NEVER_WAITED;
			case WAITING -> answer.isComplete() ? State.SEALED : State.WAITING;
			case SEALED -> (waits && !answer.isComplete()) ? State.BROKEN_AGAIN : State.SEALED;
			case BROKEN_AGAIN -> State.BROKEN_AGAIN;
		};
	}

	private enum State {

		NEVER_WAITED, WAITING, SEALED, BROKEN_AGAIN

	}

}
