package io.quorumlock.jdbc.node;

import java.time.Duration;
import java.util.List;

import io.quorumlock.jdbc.store.UnconfirmedCommitException;
import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;
import io.quorumlock.node.worker.PendingOperation;
import io.quorumlock.time.Ticker;
import org.jspecify.annotations.Nullable;

/**
 * Refuses the saves of a connection for a while after a synchronous standby has not
 * confirmed one. Jobs repeat their saves, and each attempt would hold up all other
 * operations again.
 */
final class SaveBackoff {

	private final Ticker ticker;

	private final Duration length;

	private @Nullable Answer refusal;

	private long endsAt;

	SaveBackoff(Ticker ticker, Duration length) {
		this.ticker = ticker;
		this.length = length;
	}

	/** Begins the backoff, and refuses the open saves of the batch that has failed. */
	void begin(UnconfirmedCommitException cause, List<PendingOperation> requests) {
		this.refusal = new Answer.Failed(String.valueOf(cause.getMessage()));
		this.endsAt = this.ticker.nanos() + this.length.toNanos();
		answerSaves(requests, this.refusal);
	}

	/** Refuses the open saves if the backoff still lasts. */
	void refuseSaves(List<PendingOperation> requests) {
		if (this.refusal != null && this.ticker.nanos() - this.endsAt < 0) {
			answerSaves(requests, this.refusal);
		}
	}

	private static void answerSaves(List<PendingOperation> requests, Answer answer) {
		for (PendingOperation request : requests) {
			if (request.isOpen() && request.operation() instanceof Operation.SaveValue) {
				request.answer(answer);
			}
		}
	}

}
