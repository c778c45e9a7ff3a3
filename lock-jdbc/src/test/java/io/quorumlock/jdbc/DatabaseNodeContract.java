package io.quorumlock.jdbc;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.testing.LeaseNodeContract;
import io.quorumlock.testkit.Cases;
import io.quorumlock.testkit.junit.OpenEnded;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/**
 * The contract and the random sequences on a database.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DatabaseNodeContract extends LeaseNodeContract {

	private final List<String> published = new ArrayList<>();

	private TimedDatabase database;

	private LeaseStore store;

	/** Returns an empty database. It is called once. */
	abstract DataSource dataSource() throws SQLException;

	@BeforeAll
	void connect() throws SQLException {
		this.database = new TimedDatabase(dataSource());
		this.store = this.database.store(new NodeRules(maxClockSkew(), fenceRetention()), (message) -> {
			if (REPLY_CHANNELS.contains(message.channel())) {
				this.published.add(message.channel() + " " + message.text());
			}
		});
	}

	@AfterAll
	void disconnect() throws SQLException {
		if (this.database != null) {
			this.database.close();
		}
	}

	@Test
	@OpenEnded
	void sequencesAreAnsweredAlike() {
		new TableSequences(this.database).play(Integer.getInteger("sequences.percent", percentOfSequences()));
	}

	/** All of them take minutes on a server: {@code -Dsequences.percent=100}. */
	int percentOfSequences() {
		return Cases.count(1, 4);
	}

	@Override
	protected void empty() {
		this.database.empty();
	}

	@Override
	protected void restart() {
		this.database.restart();
	}

	@Override
	protected BatchResult submit(List<Operation> operations) {
		return submit(1, operations);
	}

	@Override
	protected BatchResult submit(long number, List<Operation> operations) {
		try {
			return new BatchResult.Answered(this.store.run(operations, number));
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	protected void advance(Duration duration) {
		this.database.advance(duration.plusMillis(1));
	}

	@Override
	protected List<String> heard() {
		List<String> heard = List.copyOf(this.published);
		this.published.clear();
		return heard;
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
