package io.quorumlock.spring.autoconfigure.store;

import java.util.List;
import java.util.function.Consumer;

import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.time.Timers;

/**
 * The node of an engine that has no store. It sends nothing.
 *
 * @param reason why there is no store
 * @param thread the engine's thread
 */
public record NoNode(String reason, Timers thread) implements LeaseNode {

	@Override
	public String name() {
		return "none";
	}

	@Override
	public void submit(List<Operation> operations, Consumer<BatchResult> result) {
		this.thread.later(() -> result.accept(new Answer.NotSent(this.reason)));
	}

	@Override
	public void subscribe(String channel, Consumer<String> messages) {
	}

}
