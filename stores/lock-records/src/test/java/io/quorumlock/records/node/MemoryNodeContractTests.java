package io.quorumlock.records.node;

import io.quorumlock.records.testing.MemoryRecords;
import io.quorumlock.records.testing.RecordNodeContract;
import io.quorumlock.testkit.Cases;

/** The contract of a node, on records in memory. */
class MemoryNodeContractTests extends RecordNodeContract {

	private final MemoryRecords records = new MemoryRecords();

	@Override
	protected RecordStore connect() {
		return this.records.client();
	}

	@Override
	protected int percentOfSequences() {
		return Cases.count(5, 30);
	}

}
