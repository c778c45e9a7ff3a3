package io.quorumlock.node.worker;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

import io.github.resilience4j.core.IntervalFunction;
import io.quorumlock.log.Loggers;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.LeaseNode;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.Operation;
import io.quorumlock.node.UnfitServerException;
import io.quorumlock.node.connection.FailureLog;
import io.quorumlock.node.connection.NodeLifecycle;
import io.quorumlock.node.connection.ReconnectScheduler;
import io.quorumlock.node.set.BlockedRegistryException;
import io.quorumlock.node.set.NodeSetGuard;
import io.quorumlock.node.set.NodeSetGuardSettings;
import io.quorumlock.node.set.NodeSetRegistry;
import io.quorumlock.node.set.PeerNodeSet;
import io.quorumlock.node.set.RegisteredLockManager;
import io.quorumlock.node.worker.BatchQueue.Batch;
import io.quorumlock.time.DefaultTimes;
import io.quorumlock.time.Ticker;
import io.quorumlock.time.Timers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/**
 * A node whose driver blocks. It connects the engine, which must never block, to that
 * driver. See the package documentation for its threads, states and invariants.
 *
 * @param <C> the type of its connections
 */
public abstract class WorkerNode<C extends WorkerConnection> implements LeaseNode, AutoCloseable {

	/** The most operations that run together, unless a single batch has more. */
	public static final int MAX_OPERATIONS = 512;

	/** The pauses between attempts to connect. A roll call waits for the longest. */
	static final IntervalFunction PAUSES = ReconnectScheduler.pauses(DefaultTimes.FIRST_RECONNECT_PAUSE,
			DefaultTimes.LONGEST_RECONNECT_PAUSE);

	private static final String COMPARING = "comparing stores with other instances";

	private final String name;

	private final String label;

	private final NodeSetGuard guard;

	private final NodeSetRegistry registry;

	private final Ticker ticker;

	private final Timers thread;

	private final NodeLifecycle lifecycle;

	private final FailureLog failures;

	private final Worker worker;

	private final BatchQueue waiting;

	private final StoreCleanup cleanup;

	private volatile @Nullable C connection;

	/**
	 * Creates a node, which does not connect until {@link #start()} is called.
	 * @param name the name of the node, without credentials
	 * @param label what the node is called in the node sets that other instances read
	 * @param threadName the name of the worker's thread
	 */
	protected WorkerNode(String name, String label, String threadName, NodeSetGuard guard, Ticker ticker,
			Timers timers) {
		Logger logger = Loggers.get(getClass());
		this.name = name;
		this.label = label;
		this.guard = guard;
		guard.list(label, name);
		this.registry = new WorkerNodeSetRegistry(this, guard);
		this.ticker = ticker;
		this.thread = timers;
		this.worker = new Worker(threadName, timers.breakdown());
		this.waiting = new BatchQueue(ticker);
		this.failures = new FailureLog(name, logger);
		this.lifecycle = new NodeLifecycle(name, logger, timers, PAUSES, () -> execute(this::connect));
		this.cleanup = new StoreCleanup(timers, this.worker::execute, ticker::nanos, () -> this.connection,
				this::cleanupFailed);
	}

	/**
	 * Returns the guard's settings for a store that is the only node. The instance then
	 * renews its registration once a minute.
	 */
	public static NodeSetGuardSettings guardSettings(RegisteredLockManager member, boolean refuses) {
		Duration pause = StoreCleanup.INTERVAL;
		return new NodeSetGuardSettings(member.forAtLeast(pause.multipliedBy(3)), PeerNodeSet.TODAY, 1, pause,
				(other) -> refuses, List::of);
	}

	/** Opens a connection, and checks that the store is usable. Runs on the worker. */
	protected abstract C open() throws Exception;

	/**
	 * Describes a failure of the store, or returns {@code null} if the failure points to
	 * a bug in this library or in the driver.
	 */
	protected abstract @Nullable NodeProblem problemOf(Throwable failure);

	/**
	 * Returns the level at which a failure that ends the connection is logged. The status
	 * of the node usually explains it well enough.
	 */
	protected Level levelOf(Throwable failure) {
		return Level.DEBUG;
	}

	/** Returns whether the cause of a failure usually ends without anybody's help. */
	protected boolean mayPass(Throwable failure) {
		return false;
	}

	/** Is called on the engine's thread when a connection has been taken into use. */
	protected void ready(C opened) {
	}

	protected final FailureLog failures() {
		return this.failures;
	}

	/** Returns the current connection. Any thread may call this method. */
	protected final @Nullable C connection() {
		return this.connection;
	}

	/** Runs a task on the worker, after the tasks that are already waiting. */
	protected final void execute(Runnable task) {
		this.worker.execute(task);
	}

	/**
	 * Starts to connect, in the background, and returns at once.
	 * @return completes once the first attempt has succeeded or failed; never
	 * exceptionally
	 */
	public CompletionStage<Void> start() {
		return this.lifecycle.start(this.cleanup::start);
	}

	@Override
	public String name() {
		return this.name;
	}

	@Override
	public boolean connected() {
		return this.lifecycle.isConnected();
	}

	@Override
	public Optional<NodeProblem> problem() {
		return this.lifecycle.problem();
	}

	/**
	 * Allows one {@link BatchGroup} to run and one to wait, so that a renewal never waits
	 * for more than the requests of two groups.
	 */
	@Override
	public int capacity() {
		return 2 * BatchQueue.MAX_TAKEN;
	}

	/**
	 * A {@link BatchGroup} may answer a later batch first, but leaves none without a
	 * result.
	 */
	@Override
	public boolean answersInOrder() {
		return false;
	}

	@Override
	public void onConnected(Runnable listener) {
		this.lifecycle.onConnected(listener);
	}

	@Override
	public void onReconnectFailed(Runnable listener) {
		this.lifecycle.onReconnectFailed(listener);
	}

	@Override
	public final void joinQuorum(Supplier<String> withoutIt) {
		this.lifecycle.log().joinQuorum(withoutIt);
	}

	@Override
	public void submit(List<Operation> operations, Consumer<BatchResult> result) {
		if (!connected()) {
			this.lifecycle.reject(operations, result);
		}
		else if (this.waiting.add(new Batch(List.copyOf(operations), result))) {
			execute(this::runWaiting);
		}
		else {
			this.worker.wake();
		}
	}

	/** Asks the store on the worker. The result completes on the engine's thread. */
	public final <T> CompletionStage<T> ask(Question<T> question) {
		return ask(COMPARING, question);
	}

	/**
	 * Asks the store on the worker, and gives the connection up if the question fails.
	 * @param activity names the question in the log
	 */
	public final <T> CompletionStage<T> ask(String activity, Question<T> question) {
		CompletableFuture<T> result = new CompletableFuture<>();
		execute(() -> {
			C current = this.connection;
			if (current == null) {
				result.completeExceptionally(new IOException("Not connected"));
				return;
			}
			try {
				result.complete(question.ask(alive(current)));
			}
			catch (BlockedRegistryException ex) {
				result.completeExceptionally(ex);
			}
			catch (Exception | Error ex) {
				lost(activity, ex);
				result.completeExceptionally(ex);
			}
		});
		return this.thread.bring(result);
	}

	/** Removes the registration of this instance. */
	final void withdraw() {
		execute(() -> {
			C current = this.connection;
			try {
				if (current != null) {
					current.withdraw(this.guard.member());
				}
			}
			catch (Exception ex) {
				// The entry expires by itself
				log(Level.DEBUG, "removing the entry of this instance", ex);
			}
		});
	}

	/** Disconnects, and tries again later. Engine thread only. */
	final void refuse(NodeProblem problem) {
		this.lifecycle.disconnected(problem);
		execute(() -> lost(problem));
	}

	/** Takes a connection into use, unless the guard refuses it. Engine thread only. */
	@SuppressWarnings("FutureReturnValueIgnored")
	private void use(C opened) {
		this.guard.use(this.label, this.registry).whenComplete((done, failure) -> this.thread.runOrQueue(() -> {
			if (failure == null) {
				this.failures.run("taking the connection into use", () -> connected(opened));
			}
			else if (failure.getCause() instanceof UnfitServerException unfit) {
				refuse(unfit.problem());
			}
			else if (this.connection == opened && failure.getCause() instanceof Error error) {
				throw error;
			}
			else if (this.connection == opened && failure.getCause() instanceof RuntimeException bug
					&& problemOf(bug) == null) {
				// After a failed request, the connection would have been given up already
				this.failures.unexpected(COMPARING, bug);
				refuse(unexpected(bug));
			}
			// Complete only after the guard's last check, which may still refuse
			execute(() -> this.thread.runOrQueue(this.lifecycle::attemptEnded));
		}));
	}

	private void connected(C opened) {
		this.lifecycle.connected();
		this.lifecycle.announceConnection();
		ready(opened);
	}

	/** Makes one attempt to connect. Runs on the worker. */
	private void connect() {
		try {
			openAndUse();
		}
		catch (Exception | Error ex) {
			lost("connecting", ex);
			// Complete after the status is set, because the waiting caller reads it
			this.thread.runOrQueue(this.lifecycle::attemptEnded);
		}
	}

	private C openAndUse() throws Exception {
		C opened = open();
		this.connection = opened;
		this.thread.runOrQueue(() -> use(opened));
		return opened;
	}

	/**
	 * Returns the connection, or a new one if it was cut while it was idle. Worker only.
	 */
	protected final C alive(C current) throws Exception {
		return current.isAlive() ? current : replace(current);
	}

	private C replace(C current) throws Exception {
		current.close();
		return openAndUse();
	}

	/** Takes waiting batches from the queue, and runs them as one group. */
	private void runWaiting() {
		List<Batch> batches = this.waiting.take();
		if (this.waiting.needsAnotherTake()) {
			execute(this::runWaiting);
		}
		if (!batches.isEmpty()) {
			BatchGroup group = new BatchGroup(batches, this.ticker, this.thread, this::deliver);
			BatchResult failure = run(group);
			if (failure == null) {
				this.waiting.answered();
			}
			// Until there is more to do, this thread also runs the tasks of the engine
			this.thread.runInline(() -> group.finish(failure), this::spareNanos);
		}
	}

	/**
	 * Returns how long the worker may run the engine's tasks inline: without limit while
	 * it is idle, and otherwise for as long as the next request is delayed.
	 */
	private long spareNanos() {
		return this.worker.isNeeded() ? this.waiting.nanosToWait() : Long.MAX_VALUE;
	}

	private void deliver(Batch batch, BatchResult result) {
		this.failures.run("handling an answer", () -> batch.result().accept(result));
	}

	/** Runs a group, and returns its failure, or {@code null} if it was answered. */
	private @Nullable BatchResult run(BatchGroup group) {
		C current = this.connection;
		if (current == null) {
			// The status may still say that the node is connected
			return new Answer.NotSent("not connected (the connection was just lost)");
		}
		try {
			(current.isAlive(group.requests()) ? current : replace(current)).run(group.requests());
			return null;
		}
		catch (Exception | Error ex) {
			return new Answer.Unanswered(lost("running lock operations", ex).reason());
		}
	}

	/** Gives the connection up after a failure, and reconnects later. Worker only. */
	protected final NodeProblem lost(String activity, Throwable failure) {
		NodeProblem problem = log(levelOf(failure), activity, failure);
		lost(problem);
		return problem;
	}

	private void cleanupFailed(Exception failure, boolean isLasting) {
		log((mayPass(failure) && !isLasting) ? Level.DEBUG : Level.WARN, "removing unused records", failure);
	}

	private NodeProblem log(Level level, String activity, Throwable failure) {
		NodeProblem problem = (failure instanceof OutOfMemoryError)
				? NodeProblem.unreachable("this process has run out of memory") : problemOf(failure);
		if (problem == null) {
			this.failures.unexpected(activity, failure);
			return unexpected(failure);
		}
		this.failures.failed(level, activity, failure);
		return problem;
	}

	private static NodeProblem unexpected(Throwable failure) {
		return new NodeProblem(NodeProblem.Kind.OTHER, "an unexpected " + failure.getClass().getSimpleName()
				+ " in the lock library or the driver; the log has its stack trace. Please report this as a bug");
	}

	private void lost(NodeProblem problem) {
		closeConnection();
		this.thread.runOrQueue(() -> {
			this.lifecycle.disconnected(problem);
			this.guard.lost(this.label, this.registry);
			this.lifecycle.reconnect().later(problem);
		});
	}

	private void closeConnection() {
		C former = this.connection;
		try {
			if (former != null) {
				former.close();
			}
		}
		finally {
			// Until now, another thread may have had to abort it
			this.connection = null;
		}
	}

	/** Closes the connection. A request that is under way fails after a second. */
	@Override
	public void close() {
		this.thread.runOrQueue(() -> {
			this.lifecycle.closed();
			this.guard.release(this.label);
			this.cleanup.stop();
		});
		// Withdraw now, because the worker may be gone when the guard asks for it
		withdraw();
		execute(this::closeConnection);
		this.worker.close();
		C current = this.connection;
		if (current != null) {
			current.abort();
		}
	}

	@Override
	public String toString() {
		return getClass().getSimpleName() + "[" + this.name + ", " + this.lifecycle.status() + "]";
	}

	/** A request that is not a lock operation. */
	public interface Question<T> {

		T ask(WorkerConnection connection) throws Exception;

	}

}
