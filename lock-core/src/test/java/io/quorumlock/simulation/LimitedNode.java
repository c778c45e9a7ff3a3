package io.quorumlock.simulation;

import java.util.List;
import java.util.function.Consumer;

import io.quorumlock.node.Answer;
import io.quorumlock.node.Operation;

/**
 * A node with limited capacity. It runs one batch at a time, and each operation takes
 * virtual time.
 */
final class LimitedNode extends SimulatedNode {

	private final World world;

	private long operationNanos;

	private long busyUntil;

	private long lockOperations;

	LimitedNode(World world, long operationNanos) {
		super(new SimulatedClock(world, 1, 0));
		this.world = world;
		this.operationNanos = operationNanos;
		letVote();
	}

	void setOperationNanos(long nanos) {
		this.operationNanos = nanos;
	}

	/** How many acquires and releases the node has been sent. */
	long lockOperations() {
		return this.lockOperations;
	}

	@Override
	void run(List<Operation> operations, long connection, Consumer<Runnable> next, Consumer<List<Answer>> answered) {
		this.lockOperations += operations.stream()
			.filter((operation) -> operation instanceof Operation.Acquire || operation instanceof Operation.Release)
			.count();
		this.busyUntil = Math.max(this.busyUntil, this.world.now()) + operations.size() * this.operationNanos;
		this.world.schedule(this.busyUntil - this.world.now(), () -> answered.accept(run(operations, connection)));
	}

}
