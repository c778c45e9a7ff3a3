package io.quorumlock.benchmark;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.quorumlock.QuarantineCause;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.time.Timers;

/**
 * A node that says yes to everything at once, so that only the client is measured.
 */
record ConsentingNode(String name, Timers timers) implements LeaseNode {

	@Override
	public void submit(List<Operation> operations, Consumer<BatchResult> result) {
		List<Answer> answers = new ArrayList<>(operations.size());
		for (Operation operation : operations) {
			answers.add(answer(operation));
		}
		this.timers.execute(() -> result.accept(new BatchResult.Answered(answers)));
	}

	private static Answer answer(Operation operation) {
		if (operation instanceof Operation.QueryStatus) {
			return new Answer.VotingStatus(1, 1, 0, 0, QuarantineCause.NEW);
		}
		boolean asks = operation instanceof Operation.Acquire || operation instanceof Operation.Regrant;
		return asks ? new Answer.Granted() : new Answer.Ok();
	}

	@Override
	public void subscribe(String channel, Consumer<String> messages) {
	}

}
