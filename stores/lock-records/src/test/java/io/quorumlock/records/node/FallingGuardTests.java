package io.quorumlock.records.node;

import java.time.Duration;
import java.util.List;

import io.quorumlock.node.BatchResult;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.records.testing.MemoryRecords;
import io.quorumlock.records.testing.VirtualInstance;
import io.quorumlock.testing.FallingGuardContract;

/** The longest lease time falls on a store of records too. */
class FallingGuardTests extends FallingGuardContract {

	private final MemoryRecords records = new MemoryRecords();

	private final VirtualInstance instance = new VirtualInstance(this.records.client(), () -> 0, new NodeRules(),
			Duration.ZERO);

	@Override
	protected BatchResult submit(List<Operation> operations) {
		return submit(1, operations);
	}

	@Override
	protected BatchResult submit(long connection, List<Operation> operations) {
		return new BatchResult.Answered(this.instance.run(connection, operations));
	}

	@Override
	protected void advance(Duration duration) {
		this.instance.advance(duration);
	}

	@Override
	protected Duration fenceRetention() {
		return Duration.ofHours(2);
	}

	@Override
	protected Duration maxClockSkew() {
		return Duration.ofHours(1);
	}

	@Override
	protected void empty() {
		this.records.wipe();
	}

	@Override
	protected void restart() {
		this.records.backup().run();
	}

	@Override
	protected List<String> heard() {
		return List.of();
	}

}
