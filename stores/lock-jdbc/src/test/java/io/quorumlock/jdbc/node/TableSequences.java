package io.quorumlock.jdbc.node;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.testing.RandomSequence;
import io.quorumlock.testing.RandomSequencesContract;
import io.quorumlock.testing.SequenceNode;

/**
 * The tables against the simulation's node, one sequence after the other.
 */
final class TableSequences extends RandomSequencesContract implements SequenceNode {

	private final TimedDatabase database;

	private final List<String> heard = new ArrayList<>();

	/** Kept with their prepared statements. */
	private final Map<List<Duration>, LeaseStore> stores = new HashMap<>();

	private List<Duration> rules;

	TableSequences(TimedDatabase database) {
		this.database = database;
		RandomSequence.channels().forEach(database::listen);
	}

	@Override
	protected boolean groupsByName() {
		return true;
	}

	@Override
	protected int atOnce() {
		return 1;
	}

	@Override
	protected SequenceNode fresh(Duration maxClockSkew, Duration fenceRetention) {
		this.rules = List.of(maxClockSkew, fenceRetention);
		wipe();
		return this;
	}

	@Override
	protected void pass(Duration duration) {
		this.database.advance(duration);
	}

	@Override
	public CompletionStage<BatchResult> submit(long number, List<Operation> operations) {
		try {
			return CompletableFuture.completedFuture(new BatchResult.Answered(store().run(operations, number)));
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private LeaseStore store() throws SQLException {
		if (!this.stores.containsKey(this.rules)) {
			this.stores.put(this.rules, this.database.store(new NodeRules(this.rules.get(0), this.rules.get(1)),
					(message) -> this.heard.add(message.channel() + ": " + message.text())));
		}
		return this.stores.get(this.rules);
	}

	@Override
	public CompletionStage<List<String>> heard() {
		List<String> copy = List.copyOf(this.heard);
		this.heard.clear();
		return CompletableFuture.completedFuture(copy);
	}

	@Override
	public void restart() {
		this.database.restart();
	}

	@Override
	public void wipe() {
		this.database.empty();
	}

}
