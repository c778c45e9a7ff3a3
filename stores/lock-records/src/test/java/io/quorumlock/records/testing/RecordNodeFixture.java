package io.quorumlock.records.testing;

import java.time.Duration;
import java.util.List;

import io.quorumlock.node.BatchResult;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.records.node.RecordStore;
import io.quorumlock.testing.LeaseNodeContract;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Runs the contract of all nodes and the random sequences on a store of records. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
public abstract class RecordNodeFixture extends LeaseNodeContract {

	private RecordStore store;

	private VirtualInstance instance;

	private int restores;

	/** Returns a new client of the records, which has not been opened. */
	protected abstract RecordStore connect();

	/** Returns the share of the random sequences that is played, in percent. */
	protected int percentOfSequences() {
		return 1;
	}

	@BeforeAll
	void openStore() {
		this.store = connect();
		this.store.open();
		this.instance = instance(new NodeRules(maxClockSkew(), fenceRetention()), Duration.ZERO);
		this.instance.voter().checkMarker();
	}

	@AfterAll
	void closeStore() {
		this.store.close();
	}

	@Test
	void sequencesAreAnsweredAlike() {
		new RecordSequences(this).play(percentOfSequences());
	}

	final RecordStore store() {
		return this.store;
	}

	final VirtualInstance instance(NodeRules rules, Duration ahead) {
		return new VirtualInstance(this.store, () -> this.restores, rules, ahead);
	}

	/** Lets the records count as a copy, without any time passing. */
	final void markAsRestored() {
		this.restores++;
	}

	@Override
	protected void empty() {
		ForwardingStore.empty(this.store);
		this.instance.advance(VirtualInstance.A_MOMENT);
	}

	@Override
	protected void restart() {
		markAsRestored();
		this.instance.advance(VirtualInstance.A_MOMENT);
	}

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
		this.instance.advance(duration.plusMillis(1));
	}

	@Override
	protected List<String> heard() {
		return this.instance.voter()
			.takeMessages()
			.stream()
			.filter((message) -> REPLY_CHANNELS.contains(message.channel()))
			.map((message) -> message.channel() + " " + message.text())
			.toList();
	}

	@Override
	protected Duration fenceRetention() {
		return Duration.ofSeconds(1);
	}

	@Override
	protected Duration maxClockSkew() {
		return Duration.ofMillis(500);
	}

}
