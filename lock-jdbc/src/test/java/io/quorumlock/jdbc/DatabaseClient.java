package io.quorumlock.jdbc;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

import javax.sql.DataSource;

import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.node.set.Member;
import io.quorumlock.node.set.NodeSetGuard;
import io.quorumlock.testkit.Await;
import io.quorumlock.time.EngineLoop;
import io.quorumlock.time.Ticker;

/**
 * A node with its thread.
 */
final class DatabaseClient implements AutoCloseable {

	final EngineLoop thread = new EngineLoop();

	final JdbcLeaseNode node;

	DatabaseClient(DataSource dataSource) {
		this(dataSource, JdbcNodeSettings.defaults());
	}

	DatabaseClient(DataSource dataSource, JdbcNodeSettings settings) {
		this.node = new JdbcLeaseNode("database", dataSource, settings,
				new NodeSetGuard(
						JdbcLeaseNode.guardSettings(Member.madeByHand("shop", "client", Duration.ofSeconds(30)), true),
						this.thread),
				Ticker.system(), this.thread);
	}

	DatabaseClient connected() {
		this.node.start();
		Await.until("the node is connected", this.node::connected);
		return this;
	}

	void on(Consumer<LeaseNode> action) {
		CompletableFuture.runAsync(() -> action.accept(this.node), this.thread::execute)
			.orTimeout(10, TimeUnit.SECONDS)
			.join();
	}

	BatchResult run(Operation... operations) {
		CompletableFuture<BatchResult> result = new CompletableFuture<>();
		on((node) -> node.submit(List.of(operations), result::complete));
		return result.orTimeout(10, TimeUnit.SECONDS).join();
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
