package io.quorumlock.jdbc;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

import javax.sql.DataSource;

import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.node.set.Member;
import io.quorumlock.node.set.NodeSetGuard;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.Patience;
import io.quorumlock.time.EngineLoop;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;

/**
 * A node with its thread.
 */
final class DatabaseClient implements AutoCloseable {

	final EngineLoop thread = new EngineLoop();

	final JdbcLeaseNode node;

	DatabaseClient(DataSource dataSource) {
		this(dataSource, Managers.PATIENT);
	}

	DatabaseClient(DataSource dataSource, JdbcNodeSettings settings) {
		this(dataSource, settings, UnaryOperator.identity());
	}

	DatabaseClient(DataSource dataSource, JdbcNodeSettings settings, UnaryOperator<Timers> timersOfNode) {
		this(dataSource, settings, timersOfNode, Ticker.system());
	}

	DatabaseClient(DataSource dataSource, JdbcNodeSettings settings, UnaryOperator<Timers> timersOfNode,
			Ticker ticker) {
		this.node = new JdbcLeaseNode("database", dataSource, settings,
				new NodeSetGuard(
						JdbcLeaseNode.guardSettings(Member.madeByHand("shop", "client", Patience.LEASE_TIME), true),
						this.thread),
				ticker, timersOfNode.apply(this.thread));
	}

	DatabaseClient connected() {
		this.node.start();
		Await.until("the node is connected", this.node::connected);
		return this;
	}

	void on(Consumer<LeaseNode> action) {
		CompletableFuture.runAsync(() -> action.accept(this.node), this.thread::execute).join();
	}

	BatchResult run(Operation... operations) {
		CompletableFuture<BatchResult> result = new CompletableFuture<>();
		on((node) -> node.submit(List.of(operations), result::complete));
		return result.join();
	}

	List<Answer> answers(Operation... operations) {
		return ((BatchResult.Answered) run(operations)).answers();
	}

	@Override
	public void close() {
		this.node.close();
		this.thread.close();
	}

}
