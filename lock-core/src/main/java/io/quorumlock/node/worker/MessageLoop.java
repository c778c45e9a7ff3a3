package io.quorumlock.node.worker;

import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.quorumlock.node.NodeProblem;
import io.quorumlock.node.connection.FailureLog;
import io.quorumlock.node.connection.ReconnectScheduler;
import io.quorumlock.time.DaemonThreads;
import io.quorumlock.time.MemoryRetry;
import io.quorumlock.time.Timers;
import io.quorumlock.time.TracingSuppression;

/**
 * Listens for the messages of a store on the thread {@code lock-messages}, and listens
 * again after a pause whenever the connection has ended. At most one thread listens at a
 * time. Only the engine's thread calls the methods of this class.
 */
public final class MessageLoop {

	/** What the failure log calls the work of this loop. */
	public static final String ACTIVITY = "listening for messages";

	/** The reason for the end of listening if no more is known. */
	public static final NodeProblem ENDED = NodeProblem.unreachable("the connection for messages has ended");

	private final Timers thread;

	private final FailureLog failures;

	private final BooleanSupplier shouldListen;

	private final Supplier<NodeProblem> listening;

	private final ReconnectScheduler reconnect;

	private boolean isListening;

	/**
	 * Creates a loop that does not listen yet.
	 * @param shouldListen is asked on the engine's thread before each attempt. If it
	 * returns {@code false}, the loop rests until {@link #start()} is called
	 * @param listening connects, receives messages until the connection ends, and returns
	 * the reason, which determines the length of the pause
	 */
	public MessageLoop(Timers thread, FailureLog failures, BooleanSupplier shouldListen,
			Supplier<NodeProblem> listening) {
		this.thread = thread;
		this.failures = failures;
		this.shouldListen = shouldListen;
		this.listening = listening;
		this.reconnect = new ReconnectScheduler(thread, WorkerNode.PAUSES, this::attempt);
	}

	/** Starts to listen, unless a thread is listening already. */
	public void start() {
		this.reconnect.now();
	}

	/** Records that the store was reached, so that the next pause is short again. */
	public void succeeded() {
		this.reconnect.succeeded();
	}

	/**
	 * Ends the attempts for good. A listening thread ends when its connection is closed.
	 */
	public void stop() {
		this.reconnect.stop();
	}

	private void attempt() {
		if (!this.isListening && this.shouldListen.getAsBoolean()) {
			this.isListening = true;
			DaemonThreads.thread(TracingSuppression.task(this::listenAndRetry), "lock-messages").start();
		}
	}

	private void listenAndRetry() {
		Runnable retry = () -> retryLater(ENDED);
		try {
			retryLater(listen());
		}
		catch (OutOfMemoryError ex) {
			MemoryRetry.run(retry);
		}
	}

	private NodeProblem listen() {
		try {
			return this.listening.get();
		}
		catch (RuntimeException ex) {
			this.failures.unexpected(ACTIVITY, ex);
			return ENDED;
		}
	}

	private void retryLater(NodeProblem problem) {
		this.thread.later(() -> {
			this.isListening = false;
			this.reconnect.later(problem);
		});
	}

}
