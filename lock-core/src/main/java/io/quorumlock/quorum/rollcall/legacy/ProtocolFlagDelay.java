package io.quorumlock.quorum.rollcall.legacy;

import java.util.concurrent.TimeUnit;

import io.quorumlock.node.Answer;
import io.quorumlock.node.StatusRules;
import io.quorumlock.time.Ticker;

/**
 * Remembers for how long the protocol flag of a node should be delayed, because the node
 * forgets that with its data.
 * <p>
 * An idle instance of an older version leaves no trace on a node, yet its health checks
 * break each flag, and so cause a quarantine. If a flag is broken that the node has
 * waited a day for, this instance therefore keeps the node unflagged for as long as it
 * runs.
 */
public final class ProtocolFlagDelay {

	private final boolean givesUpFlagging;

	private final Ticker ticker;

	private long unflaggedUntil;

	private State state = State.NEVER_WAITED;

	/** Creates a delay for a node that has not been heard from. */
	public ProtocolFlagDelay(boolean givesUpFlagging, Ticker ticker) {
		this.givesUpFlagging = givesUpFlagging;
		this.ticker = ticker;
		this.unflaggedUntil = ticker.nanos();
	}

	/** Returns for how much longer the node should stay without its flag. */
	public long unflaggedMillis() {
		return (this.state == State.BROKEN_AGAIN && this.givesUpFlagging) ? StatusRules.UNFLAGGED_MILLIS
				: TimeUnit.NANOSECONDS.toMillis(Math.max(0, this.unflaggedUntil - this.ticker.nanos()));
	}

	/** Notes what the node has said about its flag. */
	public void heard(Answer.RollCallStatus answer) {
		this.unflaggedUntil = this.ticker.nanos() + TimeUnit.MILLISECONDS.toNanos(answer.unflaggedMillis());
		boolean waits = answer.unflaggedMillis() > 0;
		this.state = switch (this.state) {
			case NEVER_WAITED -> waits ? State.WAITING : State.NEVER_WAITED;
			case WAITING -> answer.isComplete() ? State.SET : State.WAITING;
			case SET -> (waits && !answer.isComplete()) ? State.BROKEN_AGAIN : State.SET;
			case BROKEN_AGAIN -> State.BROKEN_AGAIN;
		};
	}

	private enum State {

		NEVER_WAITED, WAITING, SET, BROKEN_AGAIN

	}

}
