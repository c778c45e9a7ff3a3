package io.quorumlock.node.connection;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import io.github.resilience4j.core.IntervalFunction;
import io.quorumlock.node.Answer;
import io.quorumlock.node.BatchResult;
import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.Operation;
import io.quorumlock.time.Timers;
import io.quorumlock.time.Waits;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The life of the connection to a node: its status, the first attempt to connect, and the
 * attempts after a failure. The node makes each attempt and reports the outcome here. Its
 * {@link NodeLog} says when the connection is lost, and when it is made again or late.
 * <p>
 * Any thread may start the node, set its listeners and read its status. All other methods
 * belong to the engine's thread.
 */
public final class NodeLifecycle {

	private final NodeLog log;

	private final Timers thread;

	private final ReconnectScheduler reconnect;

	/** Completes when the first attempt to connect has succeeded or failed. */
	private final CompletableFuture<Void> firstAttempt = new CompletableFuture<>();

	private Runnable onConnected = () -> {
	};

	private volatile State state = State.NOT_STARTED;

	private volatile @Nullable NodeProblem problem;

	/** Whether the next connection is news, unlike a first one that comes in time. */
	private boolean isAwaited;

	/**
	 * Creates the lifecycle of a node that has not been started.
	 * @param node the name of the node, without credentials
	 * @param attempt begins one attempt to connect, and must not block
	 */
	public NodeLifecycle(String node, Logger logger, Timers thread, IntervalFunction pauses, Runnable attempt) {
		this.log = new NodeLog(node, logger, thread);
		this.thread = thread;
		this.reconnect = new ReconnectScheduler(thread, pauses, attempt);
		thread.breakdown().onBreakdown(this::attemptEnded);
	}

	/**
	 * Begins the first attempt, unless the node is already started or closed.
	 * @param backgroundWork starts the node's other work, on the engine's thread
	 * @return a stage that completes when the first attempt has succeeded or failed
	 */
	public CompletionStage<Void> start(Runnable backgroundWork) {
		this.thread.runOrQueue(() -> {
			if (this.state == State.NOT_STARTED) {
				this.state = State.CONNECTING;
				backgroundWork.run();
				this.reconnect.now();
			}
		});
		return this.firstAttempt;
	}

	/** Sets the listener for new connections, and calls it if there is one already. */
	public void onConnected(Runnable listener) {
		this.thread.runOrQueue(() -> {
			this.onConnected = listener;
			if (isConnected()) {
				listener.run();
			}
		});
	}

	/** Sets the listener for the first attempt of an outage that fails. */
	public void onReconnectFailed(Runnable listener) {
		this.reconnect.onFailed(listener);
	}

	public boolean isConnected() {
		return this.state == State.CONNECTED;
	}

	public boolean isClosed() {
		return this.state == State.CLOSED;
	}

	/** Returns the state in a few words, without secrets. */
	public String status() {
		State present = this.state;
		NodeProblem known = this.problem;
		return (present == State.DISCONNECTED && known != null) ? known.reason() : present.description;
	}

	/** Returns why the node is not connected, if that is known. */
	public Optional<NodeProblem> problem() {
		return Optional.ofNullable(this.problem);
	}

	/**
	 * Records that the connection is closed for good. Later connects and disconnects are
	 * ignored.
	 */
	public void closed() {
		this.state = State.CLOSED;
		this.reconnect.stop();
	}

	/**
	 * Closes the node on the engine's thread, and waits for at most one second until that
	 * is done. Any thread may call this.
	 * @param shut ends the node's connections
	 */
	public void close(Runnable shut) {
		CompletableFuture<Void> done = new CompletableFuture<>();
		this.thread.runOrQueue(() -> {
			closed();
			shut.run();
			done.complete(null);
		});
		try {
			Waits.isDoneWithin(done, Duration.ofSeconds(1));
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/** Records that there is a usable connection. */
	public void connected() {
		if (isClosed()) {
			return;
		}
		this.state = State.CONNECTED;
		this.problem = null;
		this.reconnect.succeeded();
		this.log.connected(this.isAwaited);
		this.isAwaited = true;
	}

	/** Tells the engine about a new connection, which it may use at once. */
	public void announceConnection() {
		this.onConnected.run();
	}

	/** Records that there is no usable connection. */
	public void disconnected(NodeProblem reason) {
		if (isClosed()) {
			return;
		}
		this.problem = reason;
		this.state = State.DISCONNECTED;
		this.isAwaited = true;
		this.log.disconnected(reason);
	}

	/**
	 * Records that the node has left a server that works, in order to follow its address.
	 */
	public void moving() {
		if (isClosed()) {
			return;
		}
		this.problem = NodeProblem.unreachable("its address leads to another server now");
		this.state = State.DISCONNECTED;
		this.log.moving();
	}

	/**
	 * Lets the caller of {@link #start} continue. Record the outcome of the attempt
	 * first, because that caller reads the status.
	 */
	public void attemptEnded() {
		this.firstAttempt.complete(null);
	}

	/** Returns the log of this node. Any thread may call this. */
	public NodeLog log() {
		return this.log;
	}

	/** Returns the schedule on which the node asks for further attempts. */
	public ReconnectScheduler reconnect() {
		return this.reconnect;
	}

	/** Answers a batch for which there is no connection, but not within this call. */
	public void reject(List<Operation> operations, Consumer<BatchResult> result) {
		Answer.NotSent notSent = notSent();
		this.isAwaited = true;
		this.thread.later(() -> {
			this.reconnect.notSent(operations);
			result.accept(notSent);
		});
	}

	private Answer.NotSent notSent() {
		NodeProblem known = this.problem;
		// A conflict with another instance ends when that instance does
		if (known == null || isClosed() || !known.kind().isRefusal() || known.kind() == NodeProblem.Kind.NODE_SET) {
			return new Answer.NotSent("not connected (" + status() + ")");
		}
		return new Answer.NotSent(known.reason(), true);
	}

	private enum State {

		NOT_STARTED("not started"),

		/** The first attempt has not ended yet. */
		CONNECTING("connecting"),

		CONNECTED("connected"),

		/**
		 * An attempt has failed or the connection was lost, and the node keeps trying.
		 */
		DISCONNECTED("disconnected"),

		CLOSED("closed");

		private final String description;

		State(String description) {
			this.description = description;
		}

	}

}
