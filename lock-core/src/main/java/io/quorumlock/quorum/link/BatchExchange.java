package io.quorumlock.quorum.link;

import java.util.Arrays;
import java.util.List;

import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Operation;

/** A batch that has been sent to a node. It passes each answer to its sender. */
final class BatchExchange {

	private final List<NodeRequest> requests;

	private final List<Operation> operations;

	private final long number;

	private final long sentAt;

	private final int room;

	private boolean complete;

	/** Whether the node's answers have arrived, possibly after the link gave up. */
	private boolean answered;

	/** Whether the circuit breaker and the statistics have counted this exchange. */
	private boolean judged;

	/**
	 * Creates an exchange.
	 * @param number a number that rises with each exchange of a link
	 * @param sentAt when the batch was sent, on the monotonic clock
	 * @param room how much of the node's capacity the batch takes
	 */
	BatchExchange(List<NodeRequest> requests, long number, long sentAt, int room) {
		this.requests = requests;
		Operation[] asked = new Operation[requests.size()];
		Arrays.setAll(asked, (i) -> requests.get(i).operation());
		// The nodes need not copy an immutable list
		this.operations = List.of(asked);
		this.number = number;
		this.sentAt = sentAt;
		this.room = room;
	}

	List<Operation> operations() {
		return this.operations;
	}

	long number() {
		return this.number;
	}

	long sentAt() {
		return this.sentAt;
	}

	int room() {
		return this.room;
	}

	/**
	 * Returns whether the senders have got their answers, or the reason for having none.
	 */
	boolean isComplete() {
		return this.complete;
	}

	/**
	 * Marks the exchange as counted. Returns {@code true} only for the first call, so
	 * that the circuit breaker and the statistics count each exchange once.
	 */
	boolean judge() {
		boolean first = !this.judged;
		this.judged = true;
		return first;
	}

	void answered(BatchResult.Answered batch) {
		if (this.answered) {
			return;
		}
		this.answered = true;
		this.complete = true;
		List<Answer> answers = batch.answers();
		Answer.Failed opening = null;
		for (int i = 0; i < this.requests.size(); i++) {
			Answer answer = answers.get(i);
			if (answer instanceof Answer.NoSession && opening != null) {
				// Report the real cause: the node failed to open the session
				answer = opening;
			}
			else if (answer instanceof Answer.Failed failed && this.operations.get(i) instanceof Operation.Open) {
				opening = failed;
			}
			this.requests.get(i).reply().accept(answer);
		}
	}

	void overdue(Answer.Overdue notice) {
		this.requests.forEach((request) -> request.reply().accept(notice));
	}

	void failed(Answer.Missing reason) {
		if (!this.complete) {
			this.complete = true;
			this.requests.forEach((request) -> request.reply().accept(reason));
		}
	}

}
