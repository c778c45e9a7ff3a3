package io.quorumlock.records.testing;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.node.BatchResult;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.testing.RandomSequencesContract;
import io.quorumlock.testing.SequenceNode;

/** Plays the random sequences on the store of a fixture. */
final class RecordSequences extends RandomSequencesContract implements SequenceNode {

	private final RecordNodeFixture fixture;

	private VirtualInstance current;

	RecordSequences(RecordNodeFixture fixture) {
		this.fixture = fixture;
	}

	@Override
	protected int atOnce() {
		return 1;
	}

	@Override
	protected boolean groupsByName() {
		return true;
	}

	@Override
	protected SequenceNode fresh(Duration maxClockSkew, Duration fenceRetention) {
		this.current = this.fixture.instance(new NodeRules(maxClockSkew, fenceRetention), Duration.ZERO);
		// An instance that has seen no marker would take the emptied store for new
		this.current.voter().checkMarker();
		this.current.voter().takeMessages();
		wipe();
		return this;
	}

	@Override
	protected void pass(Duration duration) {
		this.current.advance(duration);
	}

	@Override
	public CompletionStage<BatchResult> submit(long connection, List<Operation> operations) {
		return CompletableFuture.completedFuture(new BatchResult.Answered(this.current.run(connection, operations)));
	}

	@Override
	public CompletionStage<List<String>> heard() {
		return CompletableFuture.completedFuture(this.current.voter()
			.takeMessages()
			.stream()
			.map((message) -> message.channel() + ": " + message.text())
			.toList());
	}

	@Override
	public void restart() {
		this.fixture.markAsRestored();
		this.current.advance(VirtualInstance.A_MOMENT);
	}

	@Override
	public void wipe() {
		ForwardingStore.empty(this.fixture.store());
		this.current.advance(VirtualInstance.A_MOMENT);
	}

}
