package io.quorumlock.jdbc.node;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

import javax.sql.DataSource;

import io.quorumlock.jdbc.JdbcNodeSettings;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.Operation;
import io.quorumlock.node.set.NodeSetGuard;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.testkit.Await;
import io.quorumlock.testkit.TestTimeouts;
import io.quorumlock.time.EngineLoop;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;

/**
 * A node with its thread. Its first cleanup waits until the test begins it.
 */
final class DatabaseClient implements AutoCloseable {

	final EngineLoop thread = new EngineLoop();

	final JdbcLeaseNode node;

	private final CompletableFuture<Runnable> cleanup = new CompletableFuture<>();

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
						JdbcLeaseNode.guardSettings(
								RegisteredLockManager.madeByHand("shop", "client", TestTimeouts.LEASE_TIME), true),
						this.thread),
				ticker, new WithoutCleanup(timersOfNode.apply(this.thread), this.cleanup));
	}

	DatabaseClient connected() {
		this.node.start();
		Await.until("the node is connected", this.node::connected);
		return this;
	}

	void on(Consumer<LeaseNode> action) {
		CompletableFuture.runAsync(() -> action.accept(this.node), this.thread::execute).join();
	}

	/** Queues the cleanup of the first page, from which a pass may follow. */
	void beginCleanup() {
		on((node) -> this.cleanup.join().run());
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

	/** Hands the first cleanup to the test, and passes everything else on. */
	private record WithoutCleanup(Timers timers, CompletableFuture<Runnable> cleanup) implements Timers {

		@Override
		public Timer schedule(long delayNanos, Runnable task) {
			if (delayNanos == TimeUnit.SECONDS.toNanos(20) && this.cleanup.complete(task)) {
				return () -> {
				};
			}
			return this.timers.schedule(delayNanos, task);
		}

		@Override
		public void execute(Runnable task) {
			this.timers.execute(task);
		}

		@Override
		public boolean inThread() {
			return this.timers.inThread();
		}

		@Override
		public void runInline(Runnable task, LongSupplier spareNanos) {
			this.timers.runInline(task, spareNanos);
		}

	}

}
