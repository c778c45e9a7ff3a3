package io.quorumlock.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

import io.quorumlock.jdbc.store.Dialect;
import io.quorumlock.jdbc.store.LeaseStore;
import io.quorumlock.jdbc.store.Schema;
import io.quorumlock.jdbc.store.SqlLeaseTables;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.Decision;
import io.quorumlock.node.NodeRules;
import io.quorumlock.node.Operation;
import io.quorumlock.testing.RandomSequencesContract;
import io.quorumlock.testing.SequenceNode;
import io.quorumlock.testkit.Await;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;

/**
 * The tables against the simulation's node. Many sequences share a database, each on
 * tables of its own.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("once")
@Tag("slow")
class RandomSequencesTests extends RandomSequencesContract {

	private Connection connection;

	private int nodes;

	@BeforeAll
	void connect() throws SQLException {
		this.connection = DriverManager.getConnection("jdbc:h2:mem:sequences");
	}

	@AfterAll
	void disconnect() throws SQLException {
		this.connection.close();
	}

	@Override
	protected SequenceNode fresh(Duration maxClockSkew, Duration fenceRetention) {
		try {
			return new TableNode("n" + ++this.nodes + "_", new NodeRules(maxClockSkew, fenceRetention));
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Override
	protected void pass(Duration duration) {
		long end = System.nanoTime() + duration.toNanos();
		Await.until("time has passed", () -> System.nanoTime() - end > 0);
	}

	private final class TableNode implements SequenceNode {

		private final List<String> heard = new ArrayList<>();

		private final String prefix;

		private final LeaseStore store;

		TableNode(String prefix, NodeRules rules) throws SQLException {
			this.prefix = prefix;
			Schema.create(RandomSequencesTests.this.connection, Dialect.H2, prefix);
			this.store = new LeaseStore(new SqlLeaseTables(RandomSequencesTests.this.connection, Dialect.H2, prefix) {

				@Override
				public void publish(List<Decision.Message> messages) {
					messages.forEach((each) -> TableNode.this.heard.add(each.channel() + ": " + each.text()));
				}

			}, rules);
			wipe();
		}

		@Override
		public CompletionStage<BatchResult> submit(long number, List<Operation> operations) {
			try {
				return CompletableFuture.completedFuture(new BatchResult.Answered(this.store.run(operations, number)));
			}
			catch (SQLException ex) {
				throw new IllegalStateException(ex);
			}
		}

		@Override
		public CompletionStage<List<String>> heard() {
			List<String> copy = List.copyOf(this.heard);
			this.heard.clear();
			return CompletableFuture.completedFuture(copy);
		}

		private void execute(String... statements) {
			try (Statement statement = RandomSequencesTests.this.connection.createStatement()) {
				for (String each : statements) {
					statement.execute(each.formatted(this.prefix));
				}
			}
			catch (SQLException ex) {
				throw new IllegalStateException(ex);
			}
		}

		@Override
		public void restart() {
			execute("delete from %snode");
		}

		@Override
		public void wipe() {
			execute("delete from %sname", "delete from %ssession", "delete from %snode", "delete from %susage",
					"insert into %susage (id, longest_lease) values (1, 0)");
		}

	}

}
